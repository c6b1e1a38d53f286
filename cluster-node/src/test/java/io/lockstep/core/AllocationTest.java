package io.lockstep.core;

import com.sun.management.ThreadMXBean;
import io.lockstep.core.book.Order;
import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.property.Workload;
import io.lockstep.core.scenario.Scenario;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.function.IntConsumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The core allocates nothing per command once its tables have grown to fit the workload. */
class AllocationTest
{
    private static final int COMMANDS = 1_000_000;
    private static final int LISTS = 100_000;
    private static final int MAX_ATTEMPTS = 4;
    private static final int WARM_UP_RUNS = 2;
    private static final int ORDERS_TO_GROW_BY = 1_500;
    private static final int HOLDS_TO_GROW_BY = 300;

    @Test
    void shouldAllocateNothingOverAMillionMixedCommands()
    {
        final Counting events = new Counting();
        final ExchangeStateMachine machine = new ExchangeStateMachine(events);
        Workload.setUp(machine);
        final Workload workload = new Workload(5, 20);
        for (int i = 0; i < WARM_UP_RUNS; i++)
        {
            run(machine, workload);
        }
        grow(machine);
        // Run until its closed orders have left the window, so that some are kept for their accounts.
        run(machine, workload);
        run(machine, workload);

        assertAllocatesNothing((attempt) ->
        {
            final long eventsBefore = events.count;
            run(machine, workload);
            assertTrue(events.count - eventsBefore > COMMANDS / 2, "the work was done");
        });
    }

    /** A working order is filled, then one of the pair that it triggers. The other is a trailing stop. */
    @Test
    void shouldAllocateNothingForOrderLists()
    {
        final Counting events = new Counting();
        final ExchangeStateMachine machine = new ExchangeStateMachine(events);
        machine.genesis(1);
        machine.createAsset(new Asset(1, 0, Code16.of("BASE")));
        machine.createAsset(new Asset(2, 0, Code16.of("QUOTE")));
        machine.createInstrument(Scenario.instrument(0, 0, 0));
        final MoneyCommand money = new MoneyCommand();
        money.amount = 1_000_000_000L;
        for (money.accountId = 7; money.accountId <= 8; money.accountId++)
        {
            machine.createAccount(money.accountId, 0);
            for (money.assetId = 1; money.assetId <= 2; money.assetId++)
            {
                money.transferId.set("asset-" + money.assetId);
                assertEquals(RejectCode.NONE, machine.deposit(money).code());
            }
        }
        final PlaceOrderList list = new PlaceOrderList();
        list.accountId = 7;
        list.instrumentId = 1;
        list.contingencyType = ContingencyType.OTOCO;
        fill(list.orders[0], 7, Side.BUY, OrderType.LIMIT, 10);
        fill(list.orders[1], 7, Side.SELL, OrderType.LIMIT_MAKER, 12);
        fill(list.orders[2], 7, Side.SELL, OrderType.STOP_LOSS, Quantities.NULL_VALUE);
        list.trailingBps[2] = 100;
        final PlaceOrder seller = fill(new PlaceOrder(), 8, Side.SELL, OrderType.LIMIT, 10);
        final PlaceOrder buyer = fill(new PlaceOrder(), 8, Side.BUY, OrderType.LIMIT, 12);
        // More orders than are remembered.
        trade(machine, list, seller, buyer, 0);

        assertAllocatesNothing((attempt) ->
        {
            final long eventsBefore = events.count;
            trade(machine, list, seller, buyer, attempt * LISTS);
            assertEquals(12L * LISTS, events.count - eventsBefore, "every list was placed, and traded twice");
        });
    }

    /**
     * The JIT can allocate on the running thread when it requests a compilation or deoptimises, and a busy machine
     * delays both. That ends, but an allocation by the core would recur in every attempt.
     */
    private static void assertAllocatesNothing(final IntConsumer work)
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        assertTrue(threads.isThreadAllocatedMemorySupported() && threads.isThreadAllocatedMemoryEnabled());
        long bytes = -1;
        for (int attempt = 1; attempt <= MAX_ATTEMPTS && 0 != bytes; attempt++)
        {
            final long before = threads.getCurrentThreadAllocatedBytes();
            work.accept(attempt);
            bytes = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(0, bytes, "bytes allocated");
    }

    private static void trade(
        final ExchangeStateMachine machine,
        final PlaceOrderList list,
        final PlaceOrder seller,
        final PlaceOrder buyer,
        final int first)
    {
        for (int number = first; number < first + LISTS; number++)
        {
            machine.advanceTime(machine.nowNs() + 1);
            name(list.clientListId, number, 0);
            for (int i = 0; i < list.orders.length; i++)
            {
                name(list.orders[i].clientOrderId, number, i);
                list.orders[i].requestTimeNs = machine.nowNs();
            }
            machine.placeOrderList(list);
            name(seller.clientOrderId, number, 3);
            seller.requestTimeNs = machine.nowNs();
            machine.placeOrder(seller);
            name(buyer.clientOrderId, number, 4);
            buyer.requestTimeNs = machine.nowNs();
            machine.placeOrder(buyer);
        }
    }

    /** Letters from A on, the last one for the order. */
    private static void name(final RequestId id, final int number, final int order)
    {
        long word = 0x41 + order;
        for (int digit = 0; digit < 7; digit++)
        {
            word = word << 8 | 0x41 + (number >>> 4 * digit & 0xF);
        }
        id.set(word, 0, 0, 0, 0);
    }

    private static PlaceOrder fill(
        final PlaceOrder order, final long accountId, final Side side, final OrderType type, final long price)
    {
        order.accountId = accountId;
        order.instrumentId = 1;
        order.side = side;
        order.orderType = type;
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.price = price;
        order.quantity = 1;
        order.quoteQuantity = Quantities.NULL_VALUE;
        order.stopPrice = Quantities.NULL_VALUE;
        order.displayQuantity = Quantities.NULL_VALUE;
        order.expireTimeNs = Quantities.NULL_VALUE;
        return order;
    }

    private static void run(final ExchangeStateMachine machine, final Workload workload)
    {
        for (int i = 0; i < COMMANDS; i++)
        {
            workload.next(machine);
        }
    }

    /**
     * More orders of every kind than the workload ever has, over more levels, and away with them again: pools and
     * tables are then as large as they will be.
     */
    private static void grow(final ExchangeStateMachine machine)
    {
        machine.advanceTime(machine.nowNs() + 1);
        for (long accountId = 100; accountId < 140; accountId++)
        {
            endow(machine, accountId);
        }
        for (int instrumentId = 1; instrumentId <= 3; instrumentId++)
        {
            machine.setInstrumentStatus(instrumentId, InstrumentStatus.PRE_OPEN);
            final Instrument instrument = machine.referenceData().instrument(instrumentId);
            for (int n = 0; n < 16 * 40; n++)
            {
                machine.placeOrder(order(instrument, n, machine.nowNs()));
            }
        }
        assertTrue(machine.openOrderCount() > ORDERS_TO_GROW_BY, "grown: " + machine.openOrderCount());
        final MassCancel massCancel = new MassCancel();
        for (long accountId = 100; accountId < 140; accountId++)
        {
            massCancel.accountId = accountId;
            machine.massCancel(massCancel);
        }
        for (int instrumentId = 1; instrumentId <= 3; instrumentId++)
        {
            machine.setInstrumentStatus(instrumentId, InstrumentStatus.TRADING);
        }
    }

    /** Let an account trade, with money for it, after more of that has been set aside than ever at once. */
    private static void endow(final ExchangeStateMachine machine, final long accountId)
    {
        final AccountUpdate update = new AccountUpdate();
        update.accountId = accountId;
        update.hasStatus = true;
        update.status = AccountStatus.ACTIVE;
        update.isCancelOrdersKnown = true;
        machine.updateAccount(update);
        final MoneyCommand money = new MoneyCommand();
        money.accountId = accountId;
        money.amount = 1_000_000L;
        money.requestTimeNs = machine.nowNs();
        for (money.assetId = 1; money.assetId <= 4; money.assetId++)
        {
            money.transferId.set("grow-" + money.assetId);
            assertEquals(RejectCode.NONE, machine.deposit(money).code());
        }
        money.assetId = 1;
        money.amount = 1;
        final WithdrawalCompletion completion = new WithdrawalCompletion();
        completion.accountId = accountId;
        completion.isSettleKnown = true;
        for (int n = 0; n < HOLDS_TO_GROW_BY; n++)
        {
            money.transferId.set("hold-" + n);
            assertEquals(RejectCode.NONE, machine.holdWithdrawal(money).code());
        }
        for (int n = 0; n < HOLDS_TO_GROW_BY; n++)
        {
            completion.transferId.set("hold-" + n);
            assertEquals(RejectCode.NONE, machine.completeWithdrawal(completion).code());
        }
    }

    /** The n-th of 40 accounts' 16 orders, of four kinds, every third price around the middle. */
    private static PlaceOrder order(final Instrument instrument, final int n, final long nowNs)
    {
        final int kind = n & 3;
        final long lastTicks = instrument.steps().ticks(instrument.lastTradePrice());
        final long distance = 1 + 3 * (n >> 2);
        final long ticks = Workload.MIDDLE_TICKS - 240 + distance;
        final PlaceOrder order = new PlaceOrder();
        order.accountId = 100 + n % 40;
        order.instrumentId = instrument.instrumentId();
        order.clientOrderId.set("grow-" + order.instrumentId + ":" + n);
        order.side = 0 == kind ? Side.BUY : Side.SELL;
        order.orderType =
            kind < 2 ? OrderType.LIMIT : 2 == kind ? OrderType.TAKE_PROFIT_LIMIT : OrderType.STOP_LOSS_LIMIT;
        order.timeInForce = TimeInForce.GTD;
        order.expireTimeNs = nowNs + 1_000_000_000L + n;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.quantity = 2;
        order.quoteQuantity = Quantities.NULL_VALUE;
        order.displayQuantity = Quantities.NULL_VALUE;
        order.price = instrument.price(kind < 2 ? ticks : lastTicks);
        // Stop prices that lie far apart grow the pool of the price index's nodes.
        final long riseTicks = 2 == n % 8 ? 4 * distance * distance : distance;
        order.stopPrice = kind < 2 ? Quantities.NULL_VALUE :
            instrument.price(2 == kind ? lastTicks + riseTicks : lastTicks - distance);
        order.requestTimeNs = nowNs;
        return order;
    }

    static final class Counting extends NoEvents
    {
        long count;

        @Override
        public void onGenesis(final long chainId)
        {
            count++;
        }

        @Override
        public void onAssetCreated(final Asset asset)
        {
            count++;
        }

        @Override
        public void onInstrumentCreated(final Instrument instrument)
        {
            count++;
        }

        @Override
        public void onAccountCreated(final Account account)
        {
            count++;
        }

        @Override
        public void onAccountChanged(final Account account)
        {
            count++;
        }

        @Override
        public void onInstrumentStatusChanged(
            final Instrument instrument,
            final InstrumentStatus oldStatus,
            final long auctionPriceTicks,
            final long auctionLots)
        {
            count++;
        }

        @Override
        public void onFeesChanged(
            final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
        {
            count++;
        }

        @Override
        public void onOrderListCreated(final long listId, final PlaceOrderList list)
        {
            count++;
        }

        @Override
        public void onOrderHoldRaised(
            final Order order, final int holdAsset, final long addedAmount, final BalanceLeg after)
        {
            count++;
        }

        @Override
        public void onOrderRatesChanged(final long accountId, final int perTenSeconds, final int perDay)
        {
            count++;
        }

        @Override
        public void onOrderPending(final Order order, final long accountSeq)
        {
            count++;
        }

        @Override
        public void onOrderFollowing(final Order order, final long price)
        {
            count++;
        }

        @Override
        public void onOrderTriggered(final Order order, final long accountSeq, final long lastPrice)
        {
            count++;
        }

        @Override
        public void onBalanceChanged(final BalanceChange change)
        {
            count++;
        }

        @Override
        public void onOrderAccepted(
            final Order order, final long accountSeq, final int holdAsset, final BalanceLeg after)
        {
            count++;
        }

        @Override
        public void onOrderClosed(
            final Order order,
            final long accountSeq,
            final OrderStatus status,
            final CloseReason reason,
            final int holdAsset,
            final long releasedAmount,
            final BalanceLeg after)
        {
            count++;
        }

        @Override
        public void onOrderReduced(
            final Order order,
            final long accountSeq,
            final CloseReason reason,
            final long reducedLots,
            final int holdAsset,
            final long releasedAmount,
            final BalanceLeg after)
        {
            count++;
        }

        @Override
        public void onOrderMoved(
            final Order order,
            final long accountSeq,
            final int holdAsset,
            final long addedAmount,
            final BalanceLeg after)
        {
            count++;
        }

        @Override
        public void onOrderReplaced(
            final Order order,
            final Order replaced,
            final long accountSeq,
            final int holdAsset,
            final BalanceLeg after)
        {
            count++;
        }

        @Override
        public void onTrade(final Trade trade)
        {
            count++;
        }

        @Override
        public void onCommandRejected(
            final RejectCode code,
            final long accountId,
            final long orderId,
            final int instrumentId,
            final int assetId,
            final RequestId requestId)
        {
            // A reject does no work.
        }

        @Override
        public void onStateHashTaken(final long stateHash)
        {
            count++;
        }
    }
}
