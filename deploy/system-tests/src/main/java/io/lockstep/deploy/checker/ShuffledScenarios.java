package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The scenarios that one client plays, shuffled by the seed. Single-threaded. */
final class ShuffledScenarios
{
    private static final long MID_PRICE = 100;
    private static final long WEALTH = 1_000_000_000;
    private static final int SCARCE_PRICE = 1_000;
    /** Requests in flight per protocol. HTTP has few, because each takes a connection. */
    private static final Map<Protocol, Integer> PIPELINE_DEPTHS =
        Map.of(Protocol.HTTP, 4, Protocol.WEBSOCKET, 40, Protocol.SBE, 100);
    private static final int FIX_CARDS = 8;
    private static final long HEAL_AFTER_MS = 300;
    private static final List<RequestKind> ORDER_KINDS = List.of(
        RequestKind.LIMIT, RequestKind.LIMIT, RequestKind.LIMIT, RequestKind.LIMIT_IOC, RequestKind.LIMIT_FOK,
        RequestKind.LIMIT_GTD, RequestKind.LIMIT_MAKER,
        RequestKind.ICEBERG, RequestKind.MARKET, RequestKind.MARKET_BY_QUOTE, RequestKind.STOP, RequestKind.STOP_LIMIT,
        RequestKind.TRAILING_STOP, RequestKind.ORDER_WITHOUT_ID);

    private final AccountClient trader;
    private final Markets markets;
    private final int client;
    private final long accountId;
    private final Random random;
    private final List<Runnable> deck = new ArrayList<>();
    private int nextCard;
    private long lastAskPrice = SCARCE_PRICE;
    /**
     * The amount of the scarce asset in the next request that must be rejected. It increases with each use, so that
     * funds left over after an unknown outcome cannot cover that request.
     */
    private long scarceAmount;

    ShuffledScenarios(final AccountClient trader, final Markets markets, final int client, final Random random)
    {
        this.trader = trader;
        this.markets = markets;
        this.client = client;
        this.accountId = trader.accountId();
        this.random = random;
        ORDER_KINDS.forEach((kind) -> deck.add(() -> placeAndRead(kind)));
        for (final RequestKind kind : List.of(RequestKind.OCO, RequestKind.OTO, RequestKind.OTOCO))
        {
            deck.add(() -> placeList(kind));
        }
        for (final RequestKind kind : List.of(
            RequestKind.CANCEL, RequestKind.REPLACE, RequestKind.CANCEL_THEN_PLACE, RequestKind.AMEND,
            RequestKind.AMEND_AND_RENAME, RequestKind.MOVE))
        {
            deck.add(() -> placeAndChange(kind));
        }
        deck.addAll(List.of(this::batch, this::cancelAll, this::reuseId, this::replaceUnderOwnId, this::spendBudget,
            this::moveMoney, this::withdrawInTwoPhases, this::askTooEarly, this::pipeline));
        deck.add(this::quote);
        if (trader.speaks(Protocol.FIX))
        {
            deck.addAll(Collections.nCopies(FIX_CARDS, this::tradeOverFix));
        }
    }

    void begin()
    {
        trader.prefer(Protocol.SBE);
        trader.insist(RequestKind.DEPOSIT, money(BalanceReason.DEPOSIT, Markets.BASE, WEALTH, trader.newId()));
        trader.insist(RequestKind.DEPOSIT, money(BalanceReason.DEPOSIT, Markets.QUOTE, WEALTH, trader.newId()));
    }

    void playNext()
    {
        if (0 == nextCard)
        {
            Collections.shuffle(deck, random);
        }
        trader.prefer(Protocol.values()[random.nextInt(Protocol.KAFKA.ordinal())]);
        deck.get(nextCard).run();
        nextCard = (nextCard + 1) % deck.size();
        trader.sendLateCopies();
    }

    /** Cancels all orders, so that none can change after the run. */
    void closeOrders()
    {
        trader.prefer(Protocol.HTTP);
        for (final int market : new int[]{markets.shared(), markets.scarce(), markets.own(client)})
        {
            trader.insist(RequestKind.CANCEL_ALL, new Action.CancelAll(accountId, market));
        }
    }

    /**
     * Makes a final deposit as an end marker, and returns its expected stream message. A stream that has delivered it
     * is complete.
     */
    StreamRecording.BalanceUpdate markEnd()
    {
        trader.insist(RequestKind.DEPOSIT, money(BalanceReason.DEPOSIT, Markets.QUOTE, WEALTH + 1, trader.newId()));
        return new StreamRecording.BalanceUpdate(Markets.QUOTE, WEALTH + 1);
    }

    private void placeAndRead(final RequestKind kind)
    {
        final ActionResult placed = place(kind, markets.shared(), terms(kind));
        if (placed.isSuccess() && random.nextBoolean())
        {
            readOrder(placed.orderId());
        }
    }

    private OrderTerms terms(final RequestKind kind)
    {
        final String id = RequestKind.ORDER_WITHOUT_ID == kind ? "" : trader.newId();
        final Side side = side();
        final long quantity = quantity();
        final OrderTerms limit = OrderTerms.limit(id, side, away(side, random.nextInt(9) - 3), quantity);
        final boolean isLoss = random.nextBoolean();
        final long stopPrice = away(side, (isLoss ? -1 : 1) * (1 + random.nextInt(4)));
        return switch (kind)
        {
            case LIMIT_IOC, ORDER_WITHOUT_ID -> limit.lasting(TimeInForce.IOC, 0);
            case LIMIT_FOK -> limit.lasting(TimeInForce.FOK, 0);
            case LIMIT_GTD -> limit.lasting(TimeInForce.GTD, System.currentTimeMillis() + 200 + random.nextInt(2_000));
            case LIMIT_MAKER -> OrderTerms.of(id, side, OrderType.LIMIT_MAKER, limit.price(), quantity, 0);
            case ICEBERG -> limit.showing(quantity / 3 + 1);
            case MARKET -> OrderTerms.of(id, side, OrderType.MARKET, 0, quantity, 0);
            case MARKET_BY_QUOTE -> OrderTerms.marketByQuote(id, side, 1 + random.nextInt(40 * (int)MID_PRICE));
            case STOP -> OrderTerms.of(
                id, side, isLoss ? OrderType.STOP_LOSS : OrderType.TAKE_PROFIT, 0, quantity, stopPrice);
            case STOP_LIMIT -> OrderTerms.of(id, side, isLoss ? OrderType.STOP_LOSS_LIMIT : OrderType.TAKE_PROFIT_LIMIT,
                limit.price(), quantity, stopPrice);
            case TRAILING_STOP ->
                OrderTerms.of(id, side, OrderType.STOP_LOSS, 0, quantity, 0).trailing(100 + random.nextInt(300));
            default -> limit;
        };
    }

    private void placeList(final RequestKind kind)
    {
        final String id = trader.newId();
        final Side side = side();
        final long quantity = quantity();
        final List<OrderTerms> orders = new ArrayList<>();
        if (RequestKind.OCO != kind)
        {
            orders.add(OrderTerms.limit(id + ".w", opposite(side), away(opposite(side), random.nextInt(6) - 2),
                quantity));
        }
        orders.add(
            OrderTerms.of(id + ".p", side, OrderType.LIMIT_MAKER, away(side, 2 + random.nextInt(4)), quantity, 0));
        if (RequestKind.OTO != kind)
        {
            orders.add(OrderTerms.of(id + ".s", side, OrderType.STOP_LOSS, 0, quantity,
                away(side, -2 - random.nextInt(4))));
        }
        final Request request = trader.request(kind, Request.Target.NONE,
            new Action.PlaceList(accountId, markets.shared(), id, ContingencyType.valueOf(kind.name()), orders));
        final ActionResult placed = trader.ask(request);
        if (random.nextBoolean())
        {
            trader.ask(trader.request(
                RequestKind.CANCEL_LIST, target(placed, id), new Action.Cancel(accountId, markets.shared(), id)));
            sometimesRepeat(request);
        }
    }

    /** Places an order, changes it while it may trade, and sometimes repeats either request. */
    private void placeAndChange(final RequestKind kind)
    {
        if ((RequestKind.AMEND_AND_RENAME == kind || RequestKind.MOVE == kind) &&
            AccountClient.clockErrorMs(accountId) < 0)
        {
            // Use SBE for a client whose clock is behind. The gateway would stamp the order with its own, later time.
            // The cluster would then reject this client's move as STALE_REQUEST, and after a rename it would likewise
            // reject the client's later orders over SBE.
            trader.prefer(Protocol.SBE);
        }
        if (trader.hasBinanceRule() && (RequestKind.REPLACE == kind || RequestKind.AMEND == kind))
        {
            // With such a key, the gateway sends a replace as two commands, and changes the client order id with every
            // amendment. So use SBE here. The gateway's effects are checked as CANCEL_THEN_PLACE and AMEND_AND_RENAME.
            trader.prefer(Protocol.SBE);
        }
        final int market = markets.shared();
        final Side side = side();
        final String id = trader.newId();
        final OrderTerms terms = OrderTerms.limit(id, side, away(side, 1 + random.nextInt(5)), quantity());
        final Request request = placement(RequestKind.LIMIT, market, terms);
        final ActionResult placed = trader.ask(request);
        final long price = away(side, -random.nextInt(3));
        final OrderTerms next = OrderTerms.limit(trader.newId(), side, price, quantity());
        final Action cancel = new Action.Cancel(accountId, market, id);
        final Action[] actions = switch (kind)
        {
            case REPLACE -> new Action[]{new Action.Place(accountId, market, next, id)};
            case CANCEL_THEN_PLACE -> new Action[]{cancel, new Action.Place(accountId, market, next, "")};
            case AMEND, AMEND_AND_RENAME -> new Action[]{new Action.Amend(
                accountId, market, id, terms.quantity() - 1, RequestKind.AMEND == kind ? "" : next.clientOrderId())};
            case MOVE -> new Action[]{new Action.Move(accountId, market, id, price)};
            default -> new Action[]{cancel};
        };
        final Request change = trader.request(kind, target(placed, id), actions);
        trader.ask(change);
        sometimesRepeat(change);
        sometimesRepeat(request);
        if (placed.isSuccess())
        {
            readOrder(placed.orderId());
        }
    }

    private void sometimesRepeat(final Request request)
    {
        if (random.nextInt(3) == 0)
        {
            trader.await(random.nextInt(3) == 0 ? trader.retry(request) : trader.copy(request));
        }
    }

    private void batch()
    {
        final List<OrderTerms> orders =
            Stream.of(RequestKind.LIMIT, RequestKind.LIMIT_MAKER, RequestKind.MARKET).map(this::terms).toList();
        trader.ask(trader.request(RequestKind.BATCH_PLACE, Request.Target.NONE, orders.stream()
            .map((terms) -> new Action.Place(accountId, markets.shared(), terms, "")).toArray(Action[]::new)));
        trader.ask(trader.request(RequestKind.BATCH_CANCEL, Request.Target.NONE,
            new Action.Cancel(accountId, markets.shared(), orders.get(0).clientOrderId()),
            new Action.Cancel(accountId, markets.shared(), orders.get(1).clientOrderId())));
    }

    private void cancelAll()
    {
        read(RequestKind.READ_OPEN_ORDERS, Request.Target.NONE);
        final Request request = trader.request(
            RequestKind.CANCEL_ALL, Request.Target.NONE, new Action.CancelAll(accountId, markets.shared()));
        trader.ask(request);
        // A copy of the cancel-all must not cancel this later order.
        place(RequestKind.LIMIT, markets.shared(), terms(RequestKind.LIMIT));
        sometimesRepeat(request);
    }

    /**
     * Uses one client order id three times: for an order that closes, for a retry of that order, and for a different
     * order.
     */
    private void reuseId()
    {
        final int market = markets.shared();
        final RequestKind kind = random.nextBoolean() ? RequestKind.MARKET : RequestKind.LIMIT;
        final OrderTerms terms = terms(kind);
        final String id = terms.clientOrderId();
        final Request first = placement(kind, market, terms);
        trader.ask(first);
        final Request cancel =
            trader.request(RequestKind.CANCEL, new Request.Target(0, id), new Action.Cancel(accountId, market, id));
        trader.ask(cancel);
        trader.await(trader.retry(first));
        place(RequestKind.LIMIT, market,
            OrderTerms.limit(trader.reuse(id), terms.side(), away(terms.side(), 7), quantity()));
        // Neither copy may affect the order that now has the id.
        trader.await(trader.copy(random.nextBoolean() ? cancel : first));
    }

    /** Replaces an order with one that has the same client order id and fills partly, then resends the same bytes. */
    private void replaceUnderOwnId()
    {
        final int market = markets.own(client);
        final String id = trader.newId();
        place(RequestKind.LIMIT, market, OrderTerms.limit(trader.newId(), Side.SELL, 6, 4));
        place(RequestKind.LIMIT, market, OrderTerms.limit(id, Side.BUY, 4, 5));
        final Request request = trader.request(RequestKind.CANCEL_THEN_PLACE, new Request.Target(0, id),
            new Action.Cancel(accountId, market, id),
            new Action.Place(accountId, market, OrderTerms.limit(trader.reuse(id), Side.BUY, 6, 5), ""));
        trader.await(trader.send(request));
        trader.await(trader.copy(request));
        clear(market);
    }

    /**
     * Places a market order by quote quantity. Its remaining budget could buy one more lot at the last traded price,
     * but not at the next price level. The order thus closes without a final trade.
     */
    private void spendBudget()
    {
        final int market = markets.own(client);
        place(RequestKind.LIMIT, market, OrderTerms.limit(trader.newId(), Side.SELL, 5, 3));
        place(RequestKind.LIMIT, market, OrderTerms.limit(trader.newId(), Side.SELL, 6, 3));
        place(RequestKind.MARKET_BY_QUOTE, market, OrderTerms.marketByQuote(trader.newId(), Side.BUY, 20));
        clear(market);
    }

    /**
     * Sends several replacements of quotes at once, far from the prices that trade. One bid stays, one shrinks, and the
     * ask has a price of its own, which tells the commands apart. Only the client library sends copies of them.
     */
    private void quote()
    {
        final int market = markets.own(client);
        final List<CompletableFuture<ActionResult>> answers = new ArrayList<>();
        for (long quantity = 4; quantity > 0; quantity--)
        {
            final List<OrderTerms> levels = List.of(OrderTerms.quote(Side.BUY, 1, 5),
                OrderTerms.quote(Side.BUY, 2, quantity), OrderTerms.quote(Side.SELL, ++lastAskPrice, 5));
            answers.add(trader.send(
                trader.request(RequestKind.QUOTES, Request.Target.NONE, new Action.Quotes(accountId, market, levels))));
        }
        answers.forEach(trader::await);
        clear(market);
    }

    private void clear(final int market)
    {
        trader.ask(
            trader.request(RequestKind.CANCEL_ALL, Request.Target.NONE, new Action.CancelAll(accountId, market)));
    }

    private void pipeline()
    {
        Stream.generate(() -> ORDER_KINDS.get(random.nextInt(ORDER_KINDS.size())))
            .limit(PIPELINE_DEPTHS.get(trader.preferredProtocol()))
            .map((kind) -> trader.send(placement(kind, markets.shared(), terms(kind)))).toList().forEach(trader::await);
        read(RequestKind.READ_BALANCES, Request.Target.NONE);
    }

    /**
     * Places one order of each kind without waiting, and then cancels some. FIX has no copies of a message, and only a
     * ClOrdID links a report to its request, so each request is sent once.
     */
    private void tradeOverFix()
    {
        trader.prefer(Protocol.FIX);
        final List<Request> orders =
            RequestKind.FIX_ORDERS.stream().map((kind) -> placement(kind, markets.shared(), terms(kind))).toList();
        final List<ActionResult> placed =
            orders.stream().map(trader::send).toList().stream().map(trader::await).toList();
        for (int i = 0; i < orders.size(); i++)
        {
            final String id = ((Action.Place)orders.get(i).actions().get(0)).terms().clientOrderId();
            if (random.nextBoolean())
            {
                final Action cancel = new Action.Cancel(accountId, markets.shared(), id);
                trader.await(trader.send(trader.request(RequestKind.CANCEL, target(placed.get(i), id), cancel)));
            }
        }
    }

    /** Places an order that expires at once, and returns its client order id. FIX sessions report it last. */
    String markLastOrder()
    {
        final OrderTerms terms = OrderTerms.limit(trader.newId(), Side.BUY, 1, 1).lasting(TimeInForce.IOC, 0);
        trader.prefer(Protocol.SBE);
        trader.insist(RequestKind.LIMIT_IOC, new Action.Place(accountId, markets.own(client), terms, ""));
        return terms.clientOrderId();
    }

    private void moveMoney()
    {
        sometimesPreferKafka();
        final String id = trader.newId();
        final long amount = 1 + random.nextInt(1_000);
        ask(RequestKind.DEPOSIT, money(BalanceReason.DEPOSIT, Markets.QUOTE, amount, id));
        final String nextId = random.nextInt(4) == 0 ? trader.reuse(id) : trader.newId();
        ask(RequestKind.WITHDRAWAL, money(BalanceReason.WITHDRAWAL, Markets.BASE, amount, nextId));
        final long payee = markets.accountId((client + 1 + random.nextInt(Markets.CLIENTS - 1)) % Markets.CLIENTS);
        final Action transfer =
            new Action.Money(accountId, BalanceReason.TRANSFER_OUT, Markets.QUOTE, amount, trader.newId(), payee);
        if (random.nextInt(4) == 0)
        {
            trader.askOutsideWindow(trader.request(RequestKind.TRANSFER, Request.Target.NONE, transfer));
        }
        ask(RequestKind.TRANSFER, transfer);
        read(RequestKind.READ_BALANCES, Request.Target.NONE);
    }

    private void withdrawInTwoPhases()
    {
        final String id = trader.newId();
        final long amount = 1 + random.nextInt(1_000);
        final Request hold = trader.request(
            RequestKind.HOLD, Request.Target.NONE, money(BalanceReason.WITHDRAWAL_HOLD, Markets.QUOTE, amount, id));
        final Action settle = money(BalanceReason.WITHDRAWAL_SETTLE, Markets.QUOTE, amount, id);
        final Action release = money(BalanceReason.WITHDRAWAL_RELEASE, Markets.QUOTE, amount, id);
        final boolean isSettled = random.nextBoolean();
        if (random.nextInt(4) == 0)
        {
            ask(RequestKind.SETTLE, settle);
        }
        trader.ask(hold);
        ask(isSettled ? RequestKind.SETTLE : RequestKind.RELEASE, isSettled ? settle : release);
        if (random.nextInt(4) == 0)
        {
            ask(isSettled ? RequestKind.RELEASE : RequestKind.SETTLE, isSettled ? release : settle);
        }
        sometimesRepeat(hold);
    }

    private void askTooEarly()
    {
        sometimesPreferKafka();
        askTooEarly(random.nextBoolean(), true);
    }

    /**
     * Plays {@code askTooEarly} without client copies. It runs while the cluster is stalled, so any duplicate comes
     * from a resend inside the exchange.
     */
    void askTooEarlyOnce(final Protocol protocol, final boolean isOrder)
    {
        trader.prefer(protocol);
        askTooEarly(isOrder, false);
    }

    /**
     * Withdraws or sells an asset that the account lacks, and deposits the asset shortly after. A copy of the rejected
     * request must not succeed after the deposit.
     */
    private void askTooEarly(final boolean isOrder, final boolean sendsCopy)
    {
        final long amount = ++scarceAmount;
        final Request early = isOrder ?
            placement(RequestKind.LIMIT, markets.scarce(),
                OrderTerms.limit(trader.newId(), Side.SELL, SCARCE_PRICE, amount)) :
            trader.request(RequestKind.WITHDRAWAL, Request.Target.NONE,
                money(BalanceReason.WITHDRAWAL, Markets.SCARCE, amount, trader.newId()));
        final CompletableFuture<ActionResult> answer = trader.send(early);
        AccountClient.poll(answer, HEAL_AFTER_MS);
        final Action deposit = money(BalanceReason.DEPOSIT, Markets.SCARCE, amount, trader.newId());
        trader.await(trader.send(trader.request(RequestKind.DEPOSIT, Request.Target.NONE, deposit)));
        trader.await(answer);
        if (sendsCopy)
        {
            trader.await(trader.copy(early));
        }
        trader.prefer(Protocol.SBE);
        if (isOrder)
        {
            clear(markets.scarce());
        }
        final ActionResult balances = read(RequestKind.READ_BALANCES, Request.Target.NONE);
        balances.balances().stream().filter((left) -> Markets.SCARCE == left.assetId() && left.available() > 0)
            .forEach((left) -> ask(
                RequestKind.WITHDRAWAL,
                money(BalanceReason.WITHDRAWAL, Markets.SCARCE, left.available(), trader.newId())));
    }

    private void sometimesPreferKafka()
    {
        if (random.nextInt(5) == 0)
        {
            trader.prefer(Protocol.KAFKA);
        }
    }

    private Request placement(final RequestKind kind, final int market, final OrderTerms terms)
    {
        return trader.request(kind, Request.Target.NONE, new Action.Place(accountId, market, terms, ""));
    }

    private ActionResult place(final RequestKind kind, final int market, final OrderTerms terms)
    {
        return trader.ask(placement(kind, market, terms));
    }

    private void ask(final RequestKind kind, final Action action)
    {
        trader.ask(trader.request(kind, Request.Target.NONE, action));
    }

    private void readOrder(final long orderId)
    {
        read(RequestKind.READ_ORDER, new Request.Target(orderId, ""));
    }

    private ActionResult read(final RequestKind kind, final Request.Target target)
    {
        return trader.ask(trader.request(kind, target, new Action.Read(accountId, markets.shared())));
    }

    private Request.Target target(final ActionResult placed, final String clientId)
    {
        return new Request.Target(random.nextBoolean() ? placed.orderId() : 0, clientId);
    }

    private Action money(final BalanceReason reason, final int assetId, final long amount, final String id)
    {
        return new Action.Money(accountId, reason, assetId, amount, id, 0);
    }

    private Side side()
    {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private static Side opposite(final Side side)
    {
        return Side.BUY == side ? Side.SELL : Side.BUY;
    }

    private long quantity()
    {
        return 3 + random.nextInt(30);
    }

    /** Returns the price that is {@code ticks} from the mid price, on the passive side for this order. */
    private static long away(final Side side, final int ticks)
    {
        return Side.BUY == side ? MID_PRICE - ticks : MID_PRICE + ticks;
    }
}
