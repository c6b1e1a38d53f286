package io.lockstep.core.scenario;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.StateAudit;
import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.reference.Command;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Runs a table of commands, one a line, each followed by the lines of what must come of it ({@code => …}). Empty
 * lines and lines with a leading {@code #} are for the reader. The audit of the whole state runs after every command,
 * and a rejected command must leave the state hash as it was.
 * <pre>
 * deposit 7 asset 2 amount 100 id d1
 * => DEPOSIT 7 asset 2 100 (100/0 v1)
 * place 7 a1 BUY LIMIT 10@5
 * => ACCEPTED #1 hold 50 of 2 (50/50 v2)
 * </pre>
 */
public final class Scenario
{
    /** Each account has a thousand of the quote asset and a hundred of the base asset. */
    static final String FUNDS = """
        deposit 7 asset 1 amount 100 id d1
        => DEPOSIT 7 asset 1 100 (100/0 v1)
        deposit 7 asset 2 amount 1000 id d2
        => DEPOSIT 7 asset 2 1000 (1000/0 v1)
        deposit 8 asset 1 amount 100 id d1
        => DEPOSIT 8 asset 1 100 (100/0 v1)
        deposit 8 asset 2 amount 1000 id d2
        => DEPOSIT 8 asset 2 1000 (1000/0 v1)
        deposit 9 asset 1 amount 100 id d1
        => DEPOSIT 9 asset 1 100 (100/0 v1)
        deposit 9 asset 2 amount 1000 id d2
        => DEPOSIT 9 asset 2 1000 (1000/0 v1)
        """;

    private static final long START_NS = 1_000_000_000_000L;
    private static final long NS_PER_SECOND = 1_000_000_000L;

    private final EventText events = new EventText();
    private final ExchangeStateMachine machine = new ExchangeStateMachine(events);
    private final PlaceOrder place = new PlaceOrder();
    private final OrderReference cancel = new OrderReference();
    private final MoneyCommand money = new MoneyCommand();
    private final ReplaceOrder replace = new ReplaceOrder();
    private final AmendOrder amend = new AmendOrder();
    private final MoveOrder move = new MoveOrder();
    private final WithdrawalCompletion completion = new WithdrawalCompletion();
    private final AccountUpdate update = new AccountUpdate();
    private final PlaceOrderList placeList = new PlaceOrderList();
    private final PlaceTrailingStop placeTrailingStop = new PlaceTrailingStop();
    private final CancelAllAfter countdown = new CancelAllAfter();
    private final ListReference cancelList = new ListReference();
    private final MassCancel massCancel = new MassCancel();
    private final QuoteText quotes = new QuoteText();
    private long nowNs = START_NS;
    private long requestTimeNs;
    private int moveCount;

    /**
     * Assets 1 and 2 without decimals, instrument 1 trading 1 for 2 at tick 1 and lot 1, no fees, no band, accounts
     * 7, 8 and 9.
     *
     * @return a scenario to run tables in.
     */
    public static Scenario simple()
    {
        return of(instrument(0, 0, 0));
    }

    /**
     * As {@link #simple()} with another instrument.
     *
     * @param definition of instrument 1.
     * @return a scenario to run tables in.
     */
    public static Scenario of(final InstrumentDefinition definition)
    {
        return of(definition, FeatureLevel.LATEST);
    }

    /** As {@link #simple()}, with the rules of an earlier feature level. */
    static Scenario atLevel(final int featureLevel)
    {
        return of(instrument(0, 0, 0), featureLevel);
    }

    Scenario raiseLevel()
    {
        assertEquals(RejectCode.NONE, machine.setFeatureLevel(FeatureLevel.LATEST).code());
        events.take();
        return this;
    }

    private static Scenario of(final InstrumentDefinition definition, final int featureLevel)
    {
        final Scenario scenario = new Scenario();
        scenario.machine.genesis(77, featureLevel);
        scenario.machine.createAsset(new Asset(1, 0, Code16.of("BASE")));
        scenario.machine.createAsset(new Asset(2, 0, Code16.of("QUOTE")));
        assertEquals(RejectCode.NONE, scenario.machine.createInstrument(definition).code());
        for (long accountId = 7; accountId <= 9; accountId++)
        {
            scenario.machine.createAccount(accountId, 0);
        }
        scenario.events.take();
        return scenario;
    }

    /**
     * Tick 5, lot 10, prices 5 to 1,000 and within half of 100, quantities 20 to 1,000, notional 1,500 to 20,000, at
     * most two open orders; the notional of a lot at a tick is 50.
     *
     * @return a definition of instrument 1.
     */
    static InstrumentDefinition coarse()
    {
        return new InstrumentDefinition(
            1, Code16.of("BASE_QUOTE"), 1, 2, 0, 0, 5, 5, 1_000, 10, 20, 1_000, 1_500, 20_000, 100, 2, 0, 0, 5_000,
            InstrumentStatus.TRADING);
    }

    /**
     * Prices and quantities so large that amounts need not fit.
     *
     * @return a definition of instrument 1.
     */
    static InstrumentDefinition huge()
    {
        return new InstrumentDefinition(
            1, Code16.of("BASE_QUOTE"), 1, 2, 0, 0, 1, 1, Long.MAX_VALUE, 1, 1, Long.MAX_VALUE, 0, Long.MAX_VALUE,
            NULL_VALUE, 4, 0, 0, 0, InstrumentStatus.TRADING);
    }

    /**
     * @param referencePrice of an instrument without a band that is otherwise simple.
     * @return a definition of instrument 1.
     */
    static InstrumentDefinition referring(final long referencePrice)
    {
        return new InstrumentDefinition(
            1, Code16.of("BASE_QUOTE"), 1, 2, 0, 0, 1, 1, 1_000_000, 1, 1, 1_000_000, 0, 1_000_000_000_000L,
            referencePrice, 4, 0, 0, 0, InstrumentStatus.PRE_OPEN);
    }

    /**
     * @param makerFeePpm  millionths.
     * @param takerFeePpm  millionths.
     * @param priceBandBps hundredths of a percent.
     * @return a definition of instrument 1.
     */
    public static InstrumentDefinition instrument(
        final int makerFeePpm, final int takerFeePpm, final int priceBandBps)
    {
        return new InstrumentDefinition(
            1, Code16.of("BASE_QUOTE"), 1, 2, 0, 0, 1, 1, 1_000_000, 1, 1, 1_000_000, 0, 1_000_000_000_000L,
            NULL_VALUE, 4, makerFeePpm, takerFeePpm, priceBandBps, InstrumentStatus.TRADING);
    }

    /**
     * Place and cancel orders of account 9, in no time.
     *
     * @param count of them.
     * @return this.
     */
    Scenario endOrdersOfOthers(final int count)
    {
        final MoneyCommand money = new MoneyCommand();
        money.accountId = 9;
        money.assetId = 2;
        money.amount = 1;
        money.requestTimeNs = nowNs;
        money.transferId.set("others");
        assertEquals(RejectCode.NONE, machine.deposit(money).code());
        final PlaceOrder order = new PlaceOrder();
        order.accountId = 9;
        order.instrumentId = 1;
        order.side = Side.BUY;
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.price = 1;
        order.quantity = 1;
        order.quoteQuantity = NULL_VALUE;
        order.stopPrice = NULL_VALUE;
        order.displayQuantity = NULL_VALUE;
        order.expireTimeNs = NULL_VALUE;
        order.requestTimeNs = nowNs;
        final OrderReference cancel = new OrderReference();
        cancel.accountId = 9;
        cancel.instrumentId = 1;
        for (int i = 0; i < count; i++)
        {
            cancel.orderId = machine.nextOrderId();
            order.clientOrderId.set("other" + i);
            assertEquals(RejectCode.NONE, machine.placeOrder(order).code());
            assertEquals(RejectCode.NONE, machine.cancelOrder(cancel).code());
            events.take();
        }
        return this;
    }

    Scenario close(final ClosureReason reason, final long idFloor)
    {
        assertEquals(RejectCode.NONE, machine.closeExchange(reason, idFloor).code());
        events.take();
        return this;
    }

    Scenario open()
    {
        assertEquals(RejectCode.NONE, machine.openExchange().code());
        events.take();
        return this;
    }

    /**
     * @return the machine that the tables ran on.
     */
    public ExchangeStateMachine machine()
    {
        return machine;
    }

    /**
     * @param table commands and what must come of them.
     * @return this.
     */
    public Scenario run(final String table)
    {
        String command = null;
        final List<String> expected = new ArrayList<>();
        for (final String raw : (table + "\nend").split("\n"))
        {
            final String line = raw.trim();
            if (line.startsWith("=>"))
            {
                expected.add(line.substring(2).trim());
            }
            else if (!line.isEmpty() && !line.startsWith("#"))
            {
                if (null != command)
                {
                    runOne(command, expected);
                }
                command = line;
                expected.clear();
            }
        }
        return this;
    }

    private void runOne(final String command, final List<String> expected)
    {
        final String[] words = command.split("\\s+");
        machine.advanceTime(++nowNs);
        final List<String> actual = new ArrayList<>(events.take());
        final long hashBefore = machine.stateHash();
        final CommandOutcome outcome = dispatch(words, actual);
        final List<String> ofCommand = events.take();
        actual.addAll(ofCommand);
        if (null != outcome)
        {
            if (RejectCode.NONE != outcome.code())
            {
                assertEquals(List.of("REJECTED " + outcome.code()), ofCommand, command);
                if ("quotes".equals(words[0]))
                {
                    actual.set(actual.size() - 1, quotes.reply(outcome));
                }
                if (outcome.hasOrderState())
                {
                    actual.set(actual.size() - 1, ofCommand.get(0) + " " + outcome.orderState().status());
                }
                assertEquals(hashBefore, machine.stateHash(), "refused: nothing changed by " + command);
            }
            else if ("quotes".equals(words[0]))
            {
                actual.add(quotes.reply(outcome));
            }
            else if (outcome.hasOrderState())
            {
                for (int i = 0; i < outcome.orderStateCount(); i++)
                {
                    final OrderState order = outcome.orderState(i);
                    actual.add((outcome.isDuplicate() ? "DUPLICATE #" : "STATUS #") + order.orderId() + " " +
                        order.status() + " cum " + order.cumLots() + " for " + order.cumQuoteAmount());
                }
            }
            else if (outcome.isDuplicate())
            {
                actual.add("DUPLICATE" + (NULL_VALUE == outcome.available() ? "" :
                    " " + outcome.available() + "/" + outcome.held()));
            }
            else if ("mass-cancel".equals(words[0]) || outcome.affectedOrders() > 0)
            {
                actual.add("AFFECTED " + outcome.affectedOrders());
            }
        }
        assertEquals(String.join("\n", expected), String.join("\n", actual), command);
        StateAudit.check(machine);
    }

    /** A command that ends in {@code binance} follows Binance's rule for client order ids. */
    private String[] takeIdRule(final String[] words)
    {
        final boolean isBinance = "binance".equals(words[words.length - 1]);
        place.isIdFreedByClose = isBinance;
        replace.replacement.isIdFreedByClose = isBinance;
        amend.isIdFreedByClose = isBinance;
        placeTrailingStop.order.isIdFreedByClose = isBinance;
        Arrays.stream(placeList.orders).forEach((order) -> order.isIdFreedByClose = isBinance);
        return isBinance ? Arrays.copyOf(words, words.length - 1) : words;
    }

    /** Any command may end in {@code age SECONDS} or {@code age NANOSECONDSns}: how old its request time is. */
    private String[] takeAge(final String[] words)
    {
        requestTimeNs = nowNs;
        final int length = words.length;
        if (length < 2 || !"age".equals(words[length - 2]))
        {
            return words;
        }
        final String age = words[length - 1];
        requestTimeNs -= age.endsWith("ns") ? Long.parseLong(age.substring(0, age.length() - 2)) :
            Long.parseLong(age) * NS_PER_SECOND;
        return Arrays.copyOf(words, length - 2);
    }

    private CommandOutcome dispatch(final String[] allWords, final List<String> lines)
    {
        final String[] words = takeAge(takeIdRule(takeCancelId(allWords)));
        switch (words[0])
        {
            case "deposit":
                return machine.deposit(money(words));

            case "withdraw":
                return machine.withdraw(money(words));

            case "transfer":
                return machine.transfer(money(words));

            case "hold":
                return machine.holdWithdrawal(money(words));

            case "adjust":
                return machine.adjustBalance(money(words));

            case "settle", "release", "complete?":
                return machine.completeWithdrawal(completion(words));

            case "account":
                return machine.updateAccount(update(words));

            case "place", "place-again":
                place(place, words).requestTimeNs = requestTimeNs;
                place.mayReuseId = "place-again".equals(words[0]);
                return machine.placeOrder(place);

            case "cancel":
                return machine.cancelOrder(order(words));

            case "query":
                return machine.queryOrder(order(words));

            case "oco", "oto", "otoco", "opo", "opoco":
                return machine.placeOrderList("oco".equals(words[0]) ? oco(words) : withWorkingOrder(words));

            case "cancel-list":
                return machine.cancelOrderList(list(words));

            case "replace":
                return machine.replaceOrder(replace(words));

            case "amend":
                return machine.amendOrder(amend(words));

            case "move":
                return machine.moveOrder(move(words));

            case "quotes":
                return machine.replaceQuotes(quotes.parse(words, requestTimeNs));

            case "mass-cancel":
                return machine.massCancel(massCancel(words));

            case "trail":
                return machine.placeTrailingStop(trailingStop(words));

            case "countdown":
                return machine.cancelAllAfter(countdown(words));

            case "wait":
                pass(Long.parseLong(words[1]) * NS_PER_SECOND);
                return null;

            case "balance":
                lines.add(balance(words));
                return null;

            default:
                return Command.apply(words, machine);
        }
    }

    /** A cancel or a replacement may end in {@code id:ID}, the id of the cancel itself. */
    private String[] takeCancelId(final String[] words)
    {
        final String last = words[words.length - 1];
        cancel.cancelId = last.startsWith("id:") ? new RequestId().set(last.substring(3)) : null;
        cancelList.cancelId = cancel.cancelId;
        replace.target.cancelId = cancel.cancelId;
        return null == cancel.cancelId ? words : Arrays.copyOf(words, words.length - 1);
    }

    /** balance ACCOUNT asset ID. */
    private String balance(final String[] words)
    {
        final int account = machine.balances().accountIndex(Long.parseLong(words[1]));
        final int balance = machine.balances().balance(account, Integer.parseInt(words[3]));
        return machine.balances().available(balance) + "/" + machine.balances().held(balance);
    }

    /** oco ACCOUNT LIST-ID SIDE QTY, then twice: CLIENT-ID TYPE[/TIF] [@PRICE] [stop:PRICE] [show:QTY]. */
    private PlaceOrderList oco(final String[] words)
    {
        placeList.accountId = Long.parseLong(words[1]);
        placeList.instrumentId = 1;
        placeList.contingencyType = ContingencyType.OCO;
        placeList.clientListId.set(words[2]);
        int next = 5;
        for (int i = 0; i < 2; i++)
        {
            final List<String> placeWords =
                new ArrayList<>(List.of("place", words[1], words[next], words[3], words[next + 1], words[4]));
            for (next += 2; next < words.length && (words[next].startsWith("@") || words[next].contains(":")); next++)
            {
                if (words[next].startsWith("@"))
                {
                    placeWords.set(5, words[4] + words[next]);
                }
                else
                {
                    placeWords.add(words[next]);
                }
            }
            listed(i, placeWords);
        }
        return placeList;
    }

    /** (oto | otoco | opo | opoco) ACCOUNT LIST-ID, then the orders as after place, joined by "then" and "or". */
    private PlaceOrderList withWorkingOrder(final String[] words)
    {
        placeList.accountId = Long.parseLong(words[1]);
        placeList.instrumentId = 1;
        placeList.contingencyType = ContingencyType.valueOf(words[0].toUpperCase());
        placeList.clientListId.set(words[2]);
        final String orders = String.join(" ", Arrays.copyOfRange(words, 3, words.length));
        int number = 0;
        for (final String order : orders.split(" then | or "))
        {
            listed(number++, new ArrayList<>(List.of(("place " + words[1] + " " + order).split(" "))));
        }
        return placeList;
    }

    /** The words may have trail:BASIS-POINTS too. */
    private void listed(final int number, final List<String> words)
    {
        placeList.trailingBps[number] = words.stream().filter((word) -> word.startsWith("trail:"))
            .mapToInt((word) -> Integer.parseInt(word.substring(6))).findFirst().orElse(0);
        words.removeIf((word) -> word.startsWith("trail:"));
        place(placeList.orders[number], words.toArray(new String[0])).requestTimeNs = requestTimeNs;
    }

    /** trail BASIS-POINTS, then as after place. */
    private PlaceTrailingStop trailingStop(final String[] words)
    {
        place(placeTrailingStop.order, Arrays.copyOfRange(words, 1, words.length)).requestTimeNs = requestTimeNs;
        placeTrailingStop.trailingBps = Integer.parseInt(words[1]);
        return placeTrailingStop;
    }

    /** countdown ACCOUNT (INSTRUMENT | *) SECONDS. */
    private CancelAllAfter countdown(final String[] words)
    {
        countdown.accountId = Long.parseLong(words[1]);
        countdown.instrumentId = "*".equals(words[2]) ? 0 : Integer.parseInt(words[2]);
        countdown.countdownNs = Long.parseLong(words[3]) * NS_PER_SECOND;
        return countdown;
    }

    /** cancel-list ACCOUNT (LIST-ID | #ORDER-ID). */
    private ListReference list(final String[] words)
    {
        final boolean isById = words[2].startsWith("#");
        cancelList.accountId = Long.parseLong(words[1]);
        cancelList.instrumentId = 1;
        cancelList.listId = isById ? Long.parseLong(words[2].substring(1)) : NULL_VALUE;
        cancelList.clientListId.set(isById ? "" : words[2]);
        return cancelList;
    }

    /** replace ACCOUNT (CLIENT-ID | #ORDER-ID) NEW-CLIENT-ID TYPE[/TIF][/STP] QTY@PRICE [OPTION]... */
    private ReplaceOrder replace(final String[] words)
    {
        target(replace.target, words[1], words[2]);
        final String[] placeWords = words.clone();
        placeWords[2] = words[3];
        placeWords[3] = "?";
        place(replace.replacement, placeWords);
        replace.replacement.requestTimeNs = requestTimeNs;
        return replace;
    }

    /** amend ACCOUNT (CLIENT-ID | #ORDER-ID) QTY [as NEW-CLIENT-ID]. */
    private AmendOrder amend(final String[] words)
    {
        target(amend.target, words[1], words[2]);
        amend.quantity = Long.parseLong(words[3]);
        amend.newClientOrderId.set(words.length > 4 ? words[5] : "");
        return amend;
    }

    /** move ACCOUNT (CLIENT-ID | #ORDER-ID) PRICE. */
    private MoveOrder move(final String[] words)
    {
        target(move.target, words[1], words[2]);
        move.price = Long.parseLong(words[3]);
        // Each later than the one before.
        move.requestTimeNs = requestTimeNs + ++moveCount;
        return move;
    }

    /** mass-cancel ACCOUNT (INSTRUMENT | *) (SIDE | * | ?). */
    private MassCancel massCancel(final String[] words)
    {
        massCancel.accountId = Long.parseLong(words[1]);
        massCancel.instrumentId = "*".equals(words[2]) ? 0 : Integer.parseInt(words[2]);
        massCancel.hasSide = !"*".equals(words[3]);
        massCancel.side = !massCancel.hasSide || "?".equals(words[3]) ? null : Side.valueOf(words[3]);
        return massCancel;
    }

    private static void target(final OrderReference target, final String account, final String name)
    {
        target.accountId = Long.parseLong(account);
        target.instrumentId = 1;
        final boolean isById = name.startsWith("#");
        target.orderId = isById ? Long.parseLong(name.substring(1)) : NULL_VALUE;
        target.clientOrderId.set(isById ? "" : name);
    }

    /** (deposit | withdraw | transfer | hold | adjust) ACCOUNT asset ID amount N id TRANSFER [WORD VALUE]… */
    private MoneyCommand money(final String[] words)
    {
        money.accountId = Long.parseLong(words[1]);
        money.assetId = Integer.parseInt(words[3]);
        money.amount = Long.parseLong(words[5]);
        money.transferId.set("-".equals(words[7]) ? "" : words[7]);
        money.requestTimeNs = requestTimeNs;
        for (int i = 8; i < words.length; i += 2)
        {
            switch (words[i])
            {
                case "to":
                    money.toAccountId = Long.parseLong(words[i + 1]);
                    break;

                case "note":
                    money.note.set("-".equals(words[i + 1]) ? "" : words[i + 1]);
                    break;

                default:
                    throw new IllegalArgumentException("unknown word: " + words[i]);
            }
        }
        return money;
    }

    /** (settle | release | complete?) ACCOUNT id TRANSFER. */
    private WithdrawalCompletion completion(final String[] words)
    {
        completion.accountId = Long.parseLong(words[1]);
        completion.transferId.set("-".equals(words[3]) ? "" : words[3]);
        completion.isSettle = "settle".equals(words[0]);
        completion.isSettleKnown = !"complete?".equals(words[0]);
        return completion;
    }

    /** account ACCOUNT [status STATUS | status ?] [group N] [cancel | cancel?]. */
    private AccountUpdate update(final String[] words)
    {
        final List<String> list = List.of(words);
        update.accountId = Long.parseLong(words[1]);
        final int status = list.indexOf("status");
        update.hasStatus = status > 0;
        update.status =
            !update.hasStatus || "?".equals(words[status + 1]) ? null : AccountStatus.valueOf(words[status + 1]);
        final int group = list.indexOf("group");
        update.hasFeeGroup = group > 0;
        update.feeGroupId = update.hasFeeGroup ? Integer.parseInt(words[group + 1]) : 0;
        update.isCancelOrders = list.contains("cancel");
        update.isCancelOrdersKnown = !list.contains("cancel?");
        return update;
    }

    /** cancel ACCOUNT (CLIENT-ID | #ORDER-ID). */
    private OrderReference order(final String[] words)
    {
        target(cancel, words[1], words[2]);
        cancel.instrumentId = words.length > 3 ? Integer.parseInt(words[3]) : 1;
        return cancel;
    }

    /**
     * place ACCOUNT CLIENT-ID SIDE TYPE[/TIF][/STP] (QTY@PRICE | QTY | quote:AMOUNT | QTY/quote:AMOUNT)
     * [stop:PRICE] [show:QTY] [until:SECONDS-FROM-THE-START] [INSTRUMENT].
     */
    private static PlaceOrder place(final PlaceOrder place, final String[] words)
    {
        place.accountId = Long.parseLong(words[1]);
        place.instrumentId = 1;
        place.clientOrderId.set(words[2]);
        place.side = "?".equals(words[3]) ? null : Side.valueOf(words[3]);
        final String[] kinds = words[4].split("/");
        place.orderType = OrderType.valueOf(kinds[0]);
        place.timeInForce = kinds.length > 1 ? TimeInForce.valueOf(kinds[1]) : TimeInForce.GTC;
        place.selfTradePrevention =
            kinds.length > 2 ? SelfTradePrevention.valueOf(kinds[2]) : SelfTradePrevention.EXPIRE_TAKER;
        place.price = NULL_VALUE;
        place.quantity = NULL_VALUE;
        place.quoteQuantity = NULL_VALUE;
        place.stopPrice = NULL_VALUE;
        place.displayQuantity = NULL_VALUE;
        place.expireTimeNs = NULL_VALUE;
        place.options = null;
        final int quoteAt = words[5].indexOf("quote:");
        if (quoteAt >= 0)
        {
            place.quoteQuantity = Long.parseLong(words[5].substring(quoteAt + 6));
        }
        if (quoteAt != 0)
        {
            final String[] sizes = words[5].split("/")[0].split("@");
            place.quantity = "all".equals(sizes[0]) ? NULL_VALUE : Long.parseLong(sizes[0]);
            place.price = sizes.length > 1 ? Long.parseLong(sizes[1]) : NULL_VALUE;
        }
        for (int i = 6; i < words.length; i++)
        {
            final String[] option = words[i].split(":");
            final long value = Long.parseLong(option[option.length - 1]);
            switch (option.length > 1 ? option[0] : "instrument")
            {
                case "stop":
                    place.stopPrice = value;
                    break;

                case "show":
                    place.displayQuantity = value;
                    break;

                case "until":
                    place.expireTimeNs = START_NS + value * NS_PER_SECOND;
                    break;

                case "instrument":
                    place.instrumentId = (int)value;
                    break;

                default:
                    option(place, option[0], value);
                    break;
            }
        }
        return place;
    }

    /** strategy:ID, chain:FILLED, chain-order:0, connection:ID, primary-peg:OFFSET or market-peg:OFFSET. */
    private static void option(final PlaceOrder place, final String name, final long value)
    {
        place.options = null == place.options ? new OrderFieldValues() : place.options;
        final OrderField field = Map.of("strategy", OrderField.STRATEGY_ID, "chain", OrderField.CHAIN_FILLED_QUANTITY,
            "chain-order", OrderField.CHAIN_ORDER_ID, "connection", OrderField.CONNECTION_ID).get(name);
        if (null != field)
        {
            place.options.set(field, value);
            return;
        }
        place.options.set(OrderField.PEG_PRICE_TYPE, PegPriceType.valueOf(name.toUpperCase().replace('-', '_')).code())
            .set(OrderField.PEG_OFFSET, value);
    }

    /** Time passes without a leap, as it does while a leader appends ticks. */
    private void pass(final long durationNs)
    {
        final long endNs = nowNs + durationNs;
        do
        {
            nowNs = Math.min(endNs, nowNs + ExchangeLimits.LEAP_NS);
            machine.advanceTime(nowNs);
        }
        while (nowNs < endNs);
    }
}
