package io.lockstep.benchmarks;

import io.lockstep.benchmarks.replay.CoreStarter;
import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

import java.util.function.LongConsumer;
import java.util.function.Supplier;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Benchmark fixture: the state machine with one market and a thousand funded accounts. Single-threaded. */
public final class CoreFixture
{
    /** The price at which the orders of {@link #trade} match. */
    public static final long MIDDLE = 5_000_000;
    public static final long QUANTITY = 100;
    public static final int INSTRUMENT_ID = 1;
    public static final int ACCOUNTS = 1_000;
    public static final long FIRST_ACCOUNT_ID = 1001;
    public static final int MAX_ORDERS_PER_ACCOUNT = 10_000;
    /** The chain id in the fixture's Genesis. */
    public static final long CHAIN_ID = 4711;

    private static final long FUNDS = 1_000_000_000_000_000L;
    private static final int FEE_PPM = 2_000;

    private final ExchangeStateMachine machine;
    private final LongConsumer beforeCommand;
    private final Runnable afterCommand;
    private final PlaceOrder place = new PlaceOrder();
    private final OrderReference cancel = new OrderReference();
    private long sequence;

    /**
     * @param machine a new one.
     * @param beforeCommand receives each command's cluster time before the command is applied.
     * @param nowNs cluster time of the set-up commands.
     */
    public CoreFixture(
        final ExchangeStateMachine machine,
        final LongConsumer beforeCommand,
        final Runnable afterCommand,
        final long nowNs)
    {
        this.machine = machine;
        this.beforeCommand = beforeCommand;
        this.afterCommand = afterCommand;
        apply(nowNs, () -> CoreStarter.start(machine, CHAIN_ID));
        apply(nowNs, () -> machine.createAsset(new Asset(1, 8, Code16.of("BTC"))));
        apply(nowNs, () -> machine.createAsset(new Asset(2, 8, Code16.of("USDT"))));
        apply(nowNs, () -> machine.createInstrument(new InstrumentDefinition(
            INSTRUMENT_ID, Code16.of("BTC_USDT"), 1, 2, 2, 6, 1, 1, 1_000_000_000L, 1, 1, 1_000_000_000_000L, 0,
            Long.MAX_VALUE / 4, NULL_VALUE, MAX_ORDERS_PER_ACCOUNT, FEE_PPM / 2, FEE_PPM, 0,
            InstrumentStatus.TRADING)));
        for (long accountId = FIRST_ACCOUNT_ID; accountId < FIRST_ACCOUNT_ID + ACCOUNTS; accountId++)
        {
            open(accountId, nowNs);
        }
        place.instrumentId = INSTRUMENT_ID;
        place.orderType = OrderType.LIMIT;
        place.timeInForce = TimeInForce.GTC;
        place.selfTradePrevention = SelfTradePrevention.EXPIRE_TAKER;
        place.quantity = QUANTITY;
        place.quoteQuantity = NULL_VALUE;
        place.stopPrice = NULL_VALUE;
        place.displayQuantity = NULL_VALUE;
        place.expireTimeNs = NULL_VALUE;
        cancel.instrumentId = INSTRUMENT_ID;
        cancel.orderId = NULL_VALUE;
    }

    private void open(final long accountId, final long nowNs)
    {
        apply(nowNs, () -> machine.createAccount(accountId, 0));
        final MoneyCommand deposit = new MoneyCommand();
        for (int assetId = 1; assetId <= 2; assetId++)
        {
            deposit.accountId = accountId;
            deposit.assetId = assetId;
            deposit.amount = FUNDS;
            deposit.requestTimeNs = nowNs;
            deposit.transferId.set("initial-" + assetId);
            apply(nowNs, () -> machine.deposit(deposit));
        }
    }

    private void apply(final long nowNs, final Supplier<CommandOutcome> command)
    {
        begin(nowNs);
        end(command.get());
    }

    private void begin(final long nowNs)
    {
        beforeCommand.accept(nowNs);
        machine.advanceTime(nowNs);
    }

    private void end(final CommandOutcome outcome)
    {
        if (RejectCode.NONE != outcome.code() || outcome.isDuplicate())
        {
            throw new IllegalStateException("command rejected or duplicate: " + outcome.code());
        }
        afterCommand.run();
    }

    /** Places a limit order. {@code accountIndex} wraps around the number of accounts. */
    public void place(final long accountIndex, final Side side, final long price, final long nowNs)
    {
        place.accountId = FIRST_ACCOUNT_ID + accountIndex % ACCOUNTS;
        place.side = side;
        place.price = price;
        ClientOrderIdEncoder.set(place.clientOrderId, ++sequence);
        begin(nowNs);
        place.requestTimeNs = nowNs;
        end(machine.placeOrder(place));
    }

    /** Makes one trade: account {@code index} sells, and the next account buys the full quantity. */
    public void trade(final long index, final long nowNs)
    {
        place(index, Side.SELL, MIDDLE, nowNs);
        place(index + 1, Side.BUY, MIDDLE, nowNs);
    }

    /** Cancels the most recently placed order. */
    public void cancelLast(final long nowNs)
    {
        cancel.accountId = place.accountId;
        cancel.clientOrderId.set(place.clientOrderId);
        begin(nowNs);
        end(machine.cancelOrder(cancel));
    }
}
