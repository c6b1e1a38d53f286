package io.lockstep.benchmarks.replay;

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
import io.lockstep.service.EventEncoderFixture;

import java.io.PrintStream;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * A process that fills one core with accounts and resting orders and then trades, to test whether they fit in its heap.
 * The arguments are the numbers of accounts and orders. It prints {@code name=value} lines, and exits with 0 if
 * everything fitted, or with 1 and the counts reached if memory ran out.
 */
public final class CapacityRun
{
    private static final int BASE = 1;
    private static final int QUOTE = 2;
    private static final int INSTRUMENT_ID = 1;
    private static final long FIRST_ACCOUNT_ID = 2;
    private static final long FUNDS = 4_000_000_000_000L;
    private static final long MIDDLE = 1_000_000_000L;
    private static final int LEVELS = 1_000_000;
    private static final int CHANGES = 1_000_000;
    private static final int TRADES_AMONG_CHANGES = 20;
    private static final long TIME_STEP_NS = 100;
    private static final long MEGABYTE = 1 << 20;

    private final EventEncoderFixture events = new EventEncoderFixture();
    private final ExchangeStateMachine machine = new ExchangeStateMachine(events.listener());
    private final PlaceOrder place = new PlaceOrder();
    private final OrderReference cancel = new OrderReference();
    private final MoneyCommand money = new MoneyCommand();
    private final int accountCount;
    private long nowNs = 1_700_000_000_000_000_000L;
    private long commandCount;
    private long orderCount;
    private long accountsOpened;

    private CapacityRun(final int accountCount)
    {
        this.accountCount = accountCount;
    }

    public static void main(final String[] arguments)
    {
        System.exit(run(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), System.out));
    }

    static int run(final int accountCount, final int orderCount, final PrintStream out)
    {
        final CapacityRun run = new CapacityRun(accountCount);
        out.println("heap_max_mb=" + Runtime.getRuntime().maxMemory() / MEGABYTE);
        try
        {
            run.open();
            out.println("heap_used_mb.accounts=" + usedMegabytes());
            final long startNs = System.nanoTime();
            run.fill(orderCount);
            out.println("ns_per_place=" + (System.nanoTime() - startNs) / orderCount);
            out.println("heap_used_mb.orders=" + usedMegabytes());
            final long changeStartNs = System.nanoTime();
            run.change(orderCount);
            out.println("ns_per_change=" + (System.nanoTime() - changeStartNs) / changes(orderCount));
            out.println("heap_used_mb.changes=" + usedMegabytes());
            out.println("fits=true");
            return 0;
        }
        catch (final OutOfMemoryError ex)
        {
            out.println("fits=false");
            return 1;
        }
        finally
        {
            out.println("accounts=" + run.accountsOpened);
            out.println("orders=" + run.orderCount);
        }
    }

    private static long usedMegabytes()
    {
        System.gc();
        return (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) / MEGABYTE;
    }

    private void open()
    {
        begin();
        CoreStarter.start(machine, 1);
        machine.createAsset(new Asset(BASE, 0, Code16.of("BASE")));
        machine.createAsset(new Asset(QUOTE, 0, Code16.of("QUOTE")));
        machine.createInstrument(new InstrumentDefinition(
            INSTRUMENT_ID, Code16.of("BASE_QUOTE"), BASE, QUOTE, 0, 0, 1, 1, Long.MAX_VALUE, 1, 1, Long.MAX_VALUE,
            1, Long.MAX_VALUE, NULL_VALUE, 1_000, InstrumentRules.FULL.makerFeePpm, InstrumentRules.FULL.takerFeePpm,
            InstrumentRules.FULL.priceBandBps, InstrumentStatus.TRADING));
        events.endCommand();
        for (int account = 0; account < accountCount; account++)
        {
            begin();
            end(machine.createAccount(FIRST_ACCOUNT_ID + account, 0));
            deposit(account, BASE);
            deposit(account, QUOTE);
            accountsOpened++;
        }
    }

    private void begin()
    {
        nowNs += TIME_STEP_NS;
        machine.advanceTime(nowNs);
        events.beginCommand(machine.nowNs());
        commandCount++;
    }

    private void end(final CommandOutcome outcome)
    {
        events.endCommand();
        // A cancel may target an order that was filled in the meantime.
        if (RejectCode.NONE != outcome.code() && RejectCode.ORDER_ALREADY_CLOSED != outcome.code())
        {
            throw new IllegalStateException("command " + commandCount + " was rejected: " + outcome.code());
        }
    }

    private void deposit(final int account, final int assetId)
    {
        begin();
        money.accountId = FIRST_ACCOUNT_ID + account;
        money.assetId = assetId;
        money.amount = FUNDS;
        money.requestTimeNs = nowNs;
        money.transferId.set(PreparedCommands.digits((int)commandCount), 0, 0, 0, 0);
        end(machine.deposit(money));
    }

    private void fill(final int count)
    {
        for (int order = 0; order < count; order++)
        {
            final boolean isBuy = 0 == (order & 1);
            final long distance = 1 + Math.floorMod(order * 0x9E3779B97F4A7C15L >>> 20, LEVELS);
            place(order % accountCount, isBuy ? Side.BUY : Side.SELL, TimeInForce.GTC,
                isBuy ? MIDDLE - distance : MIDDLE + distance);
            orderCount++;
        }
    }

    private void place(final int account, final Side side, final TimeInForce timeInForce, final long price)
    {
        begin();
        place.accountId = FIRST_ACCOUNT_ID + account;
        place.instrumentId = INSTRUMENT_ID;
        place.side = side;
        place.orderType = OrderType.LIMIT;
        place.timeInForce = timeInForce;
        place.selfTradePrevention = SelfTradePrevention.NONE;
        place.price = price;
        place.quantity = 10;
        place.quoteQuantity = NULL_VALUE;
        place.stopPrice = NULL_VALUE;
        place.displayQuantity = NULL_VALUE;
        place.expireTimeNs = NULL_VALUE;
        place.requestTimeNs = nowNs;
        place.clientOrderId.set(
            0x2D2D2D2D2D2D2D2DL, PreparedCommands.digits((int)commandCount), 0, 0, 0);
        end(machine.placeOrder(place));
    }

    private static int changes(final int orderCount)
    {
        return Math.min(CHANGES, orderCount);
    }

    /** Alternates cancels and new orders across the whole book, with an occasional taker. */
    private void change(final int count)
    {
        long cancelled = 0;
        for (int i = 0; i < changes(count) / 2; i++)
        {
            // Order ids count up from 1. A step coprime to the count visits each id at most once.
            cancelled = (cancelled + 7_368_787L) % count;
            begin();
            cancel.accountId = FIRST_ACCOUNT_ID + cancelled % accountCount;
            cancel.instrumentId = INSTRUMENT_ID;
            cancel.orderId = 1 + cancelled;
            end(machine.cancelOrder(cancel));
            final boolean isBuy = 0 == (i & 1);
            final boolean isTaking = 0 == i % TRADES_AMONG_CHANGES;
            place(i % accountCount, isBuy ? Side.BUY : Side.SELL, isTaking ? TimeInForce.IOC : TimeInForce.GTC,
                isBuy == isTaking ? MIDDLE + LEVELS / 2 : MIDDLE - LEVELS / 2);
        }
    }
}
