package io.lockstep.core;

import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.scenario.EventText;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One command may trigger a chain of many thousand orders, and must do so on a small stack. */
class LongChainTest
{
    private static final int LINKS = 20_000;
    private static final long STACK_BYTES = 256 * 1024;
    private static final long NONE = Quantities.NULL_VALUE;

    private final EventText events = new EventText();
    private final ExchangeStateMachine machine = new ExchangeStateMachine(events);
    private final PlaceOrder order = new PlaceOrder();
    private int orderCount;

    @BeforeEach
    void setUp()
    {
        machine.advanceTime(1_000_000_000L);
        machine.genesis(7);
        machine.createAsset(new Asset(1, 0, Code16.of("BASE")));
        machine.createAsset(new Asset(2, 0, Code16.of("QUOTE")));
        machine.createInstrument(new InstrumentDefinition(
            1, Code16.of("PAIR"), 1, 2, 0, 0, 1, 1, 1_000_000, 1, 1, 1_000_000, 0, 1_000_000_000_000L, NONE,
            1_000_000, 0, 0, 0, InstrumentStatus.TRADING));
        final MoneyCommand money = new MoneyCommand();
        money.amount = 1_000_000_000_000_000L;
        money.requestTimeNs = machine.nowNs();
        for (money.accountId = 7; money.accountId <= 8; money.accountId++)
        {
            machine.createAccount(money.accountId, 0);
            for (money.assetId = 1; money.assetId <= 2; money.assetId++)
            {
                money.transferId.set("asset-" + money.assetId);
                machine.deposit(money);
            }
        }
        order.instrumentId = 1;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.quoteQuantity = NONE;
        order.displayQuantity = NONE;
        events.take();
    }

    private void place(
        final long accountId, final Side side, final long price, final long stopPrice, final long expireTimeNs)
    {
        order.accountId = accountId;
        order.side = side;
        order.orderType = NONE == stopPrice ? OrderType.LIMIT : OrderType.STOP_LOSS_LIMIT;
        order.timeInForce = NONE == expireTimeNs ? TimeInForce.GTC : TimeInForce.GTD;
        order.price = price;
        order.quantity = 1;
        order.stopPrice = stopPrice;
        order.expireTimeNs = expireTimeNs;
        order.clientOrderId.set("order-" + ++orderCount);
        assertEquals(RejectCode.NONE, machine.placeOrder(order).code());
    }

    private List<String> onASmallStack(final Runnable command)
    {
        events.take();
        final AtomicReference<Throwable> failure = new AtomicReference<>();
        final Thread thread = new Thread(null, command, "small-stack", STACK_BYTES);
        thread.setUncaughtExceptionHandler((where, ex) -> failure.set(ex));
        thread.start();
        try
        {
            thread.join();
        }
        catch (final InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
        assertNull(failure.get());
        StateAudit.check(machine);
        return events.take();
    }

    @Test
    void shouldTriggerEachByTheTradeOfTheOneBefore()
    {
        for (int i = 1; i <= LINKS; i++)
        {
            place(8, Side.SELL, i, NONE, NONE);
            place(7, Side.BUY, i + 1, i, NONE);
        }
        place(8, Side.SELL, LINKS + 1, NONE, NONE);
        final List<String> lines = onASmallStack(() -> place(7, Side.BUY, 1, NONE, NONE));
        assertEquals(2 + 2 * LINKS, lines.size());
        assertTrue(lines.get(lines.size() - 2).endsWith("by " + LINKS), lines.get(lines.size() - 2));
        assertEquals(0, machine.openOrderCount());
    }

    @Test
    void shouldUncrossAtOnce()
    {
        machine.setInstrumentStatus(1, InstrumentStatus.PRE_OPEN);
        for (int i = 1; i <= LINKS; i++)
        {
            place(8, Side.SELL, i, NONE, NONE);
            place(7, Side.BUY, LINKS + i, NONE, NONE);
        }
        final List<String> lines =
            onASmallStack(() -> machine.setInstrumentStatus(1, InstrumentStatus.TRADING));
        assertEquals(1 + LINKS, lines.size());
        assertEquals(0, machine.openOrderCount());
    }

    @Test
    void shouldExpireAndCancelAtOnce()
    {
        for (int i = 1; i <= LINKS; i++)
        {
            place(7, Side.BUY, 1 + i % 7, NONE, machine.nowNs() + 1 + i % 11);
            place(8, Side.BUY, 1 + i % 7, NONE, NONE);
        }
        assertEquals(LINKS, onASmallStack(() -> machine.advanceTime(machine.nowNs() + 11)).size());
        final MassCancel massCancel = new MassCancel();
        massCancel.accountId = 8;
        assertEquals(LINKS, onASmallStack(() -> machine.massCancel(massCancel)).size());
        assertEquals(0, machine.openOrderCount());
    }

    /** Scanning all of the account's orders at each level would take minutes, for an order that pays no fee. */
    @Test
    @Timeout(20)
    void shouldLookThroughTheOwnersOrdersOnceForAnOrderThatExpires()
    {
        for (int i = 1; i <= LINKS; i++)
        {
            place(8, Side.SELL, i, NONE, NONE);
            place(7, Side.BUY, LINKS, LINKS + i, NONE);
        }
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.FOK;
        order.selfTradePrevention = SelfTradePrevention.EXPIRE_TAKER;
        order.quantity = LINKS + 1;
        order.price = LINKS;
        order.stopPrice = NONE;
        for (int i = 0; i < 20; i++)
        {
            order.clientOrderId.set("fok-" + i);
            assertEquals(RejectCode.NONE, machine.placeOrder(order).code());
        }
        assertEquals(2 * LINKS, machine.openOrderCount());
    }
}
