package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.ExpiryQueue;
import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.money.TransferLog;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.Account;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Checks the invariants of a state: each asset's balances add up to its deposits; nothing is negative; held amounts
 * equal the reservations of open orders and pending withdrawals; no book is crossed outside PRE_OPEN; no stop is
 * reached but untriggered while its instrument trades; nothing is overdue; and all indexes and totals agree with the
 * books.
 */
public final class StateAudit implements StateVisitor
{
    private final ExchangeStateMachine machine;
    private final Map<Integer, BigInteger> expected = new TreeMap<>();
    private final Map<Integer, BigInteger> sums = new TreeMap<>();
    private final Map<String, Long> held = new TreeMap<>();
    private final Map<String, Long> reserved = new TreeMap<>();
    private final Map<Long, Long> counts = new TreeMap<>();
    private final Set<String> transfers = new HashSet<>();
    private final Set<String> pending = new HashSet<>();
    private int openOrders;
    private int listedOrders;
    private int ordersOfLists;
    private int expiringOrders;
    private boolean isDueOver;
    private long lastFeeKey;
    private long lastRatesAccountId;

    private StateAudit(final ExchangeStateMachine machine)
    {
        this.machine = machine;
    }

    /**
     * @param machine to audit.
     */
    public static void check(final ExchangeStateMachine machine)
    {
        final StateAudit audit = new StateAudit(machine);
        machine.visit(audit);
        assertEquals(audit.expected, audit.sums, "balances add up to deposits less withdrawals");
        audit.held.values().removeIf(amount -> 0 == amount);
        audit.reserved.values().removeIf(amount -> 0 == amount);
        assertEquals(audit.reserved, audit.held, "held is what open orders and pending withdrawals reserve");
        assertEquals(audit.openOrders, machine.openOrderCount(), "every open order is in a book or waits");
        assertEquals(audit.listedOrders, audit.ordersOfLists, "a list counts its open orders");
        audit.checkExpiry(machine.state().books.expiry());
        audit.checkOwners();
    }

    private void checkExpiry(final ExpiryQueue expiry)
    {
        final Order order = machine.state().memory.newView();
        final Order parent = machine.state().memory.newView();
        assertEquals(expiringOrders, expiry.size(), "every order that expires is queued for it");
        for (int i = 0; i < expiry.size(); i++)
        {
            order.at(expiry.at(i));
            parent.at(expiry.at((i - 1) / 2));
            assertEquals(TimeInForce.GTD, order.timeInForce(), "an order that expires is GTD");
            assertTrue(order.expireTimeNs() > machine.nowNs(), "nothing is due");
            assertTrue(parent.expireTimeNs() < order.expireTimeNs() ||
                (parent.expireTimeNs() == order.expireTimeNs() && parent.orderId() <= order.orderId()),
                "no order expires before its parent in the heap");
        }
    }

    private void checkOwners()
    {
        final Order order = machine.state().memory.newView();
        final Account account = machine.balances().newView();
        int owned = 0;
        for (final int accountIndex : machine.balances().accountsById())
        {
            long lastId = 0;
            account.at(accountIndex);
            for (int next = account.firstOrder(); Order.NONE != next; next = order.nextOfAccount())
            {
                owned++;
                order.at(next);
                assertEquals(account.accountId(), order.accountId(), "an order is in its owner's list");
                assertTrue(order.orderId() > lastId, "an owner's orders are by rising id");
                assertTrue(order.isListed() && !order.isClosed(), "an open order can be looked up");
                assertFalse(account.isGreatestId(order.clientOrderId()), "no id of an open order counts as new");
                lastId = order.orderId();
            }
        }
        assertEquals(openOrders, owned, "every open order is in its owner's list");
        counts.forEach((key, count) -> checkCount(account.at((int)(key >>> 32)), key.intValue(), count.intValue()));
    }

    /** Asking would index the account, and the commands after an audit would never meet one that is not. */
    private void checkCount(final Account account, final int instrumentId, final int count)
    {
        if (account.isIndexed())
        {
            assertTrue(machine.state().orders.hasOpen(account, instrumentId, count), "an owner's orders are counted");
            assertFalse(machine.state().orders.hasOpen(account, instrumentId, count + 1), "and no others");
        }
    }

    @Override
    public void onAsset(final Asset asset, final long netDeposits)
    {
        expected.put(asset.assetId(), BigInteger.valueOf(netDeposits));
        sums.put(asset.assetId(), BigInteger.ZERO);
    }

    @Override
    public void onInstrument(final Instrument instrument)
    {
        assertTrue(instrument.lowestBandTicks() <= instrument.highestBandTicks(), "band is not empty");
        final int instrumentId = instrument.instrumentId();
        final BookSide bids = machine.state().books.side(instrumentId, Side.BUY);
        final BookSide asks = machine.state().books.side(instrumentId, Side.SELL);
        assertTrue(InstrumentStatus.PRE_OPEN == instrument.status() || bids.isEmpty() || asks.isEmpty() ||
            bids.bestTicks() < asks.bestTicks(), "book is not crossed");
        assertTrue(InstrumentStatus.TRADING != instrument.status() || !instrument.isStopReached() ||
            machine.state().isClosed(), "no stop price is reached");
        checkLevels(bids);
        checkLevels(asks);
        checkLevels(machine.state().books.waiting(instrumentId).rising());
        checkLevels(machine.state().books.waiting(instrumentId).falling());
    }

    private void checkLevels(final BookSide side)
    {
        final Order order = machine.state().memory.newView();
        long lastTicks = 0;
        for (long ticks = side.lowestTicks(); BookSide.NONE != ticks; ticks = side.higherTicks(ticks))
        {
            assertTrue(ticks > lastTicks, "levels are by rising price");
            lastTicks = ticks;
            final int level = side.level(ticks);
            long lots = 0;
            int orders = 0;
            for (int next = side.firstOrder(level); level != next; next = order.next())
            {
                order.at(next);
                lots += order.leavesLots();
                orders++;
                assertEquals(level, order.level(), "an order knows its level");
                assertEquals(ticks, order.isWaiting() ? order.stopPriceTicks() : order.priceTicks(),
                    "an order is in the level of its price");
            }
            assertEquals(lots, side.volumeLots(level), "a level's volume is what its orders leave");
            assertTrue(orders > 0, "no level is empty");
        }
    }

    @Override
    public void onAccount(final Account account)
    {
        assertTrue(account.accountId() > 0, "account id is positive");
    }

    @Override
    public void onBalance(
        final Account account, final int assetId, final long available, final long heldAmount, final long version)
    {
        assertTrue(available >= 0 && heldAmount >= 0 && version >= 0, "balance is not negative");
        sums.merge(assetId, BigInteger.valueOf(available).add(BigInteger.valueOf(heldAmount)), BigInteger::add);
        held.put(account.accountId() + ":" + assetId, heldAmount);
    }

    @Override
    public void onOrder(final Order order)
    {
        openOrders++;
        if (order.isInList())
        {
            listedOrders++;
        }
        final Instrument instrument = order.instrument();
        if (TimeInForce.GTD == order.timeInForce())
        {
            expiringOrders++;
        }
        assertTrue(InstrumentStatus.DELISTED != instrument.status(), "no order of what is not listed");
        assertTrue(order.leavesLots() > 0 || order.isByQuote(), "an open order leaves something");
        assertEquals(order.isByQuote() ? 0 : order.quantityLots(), order.leavesLots() + order.cumLots(),
            "quantity is filled or left");
        final boolean isByEarlierPrice = Side.BUY == order.side() && 0 != order.trailingBps() && !order.hasLimit() &&
            Quantities.NULL_VALUE == order.stopPriceTicks();
        final long surplus = order.heldAmount() - (expectedHold(order) - sharedHold(order));
        assertTrue(isByEarlierPrice || 0 == surplus || (surplus > 0 && mayHoldMore(order)),
            "an open order holds exactly what it may have to pay");
        assertEquals(0, order.reachedPrice(), "no reached stop is left between commands");
        checkShown(order);
        if (order.isPending())
        {
            assertTrue(order.isInList() && 0 == order.cumLots(), "a pending order waits for another of its list");
        }
        else if (order.isWaiting())
        {
            assertTrue(order.orderType().isConditional() && 0 == order.cumLots(), "a waiting order is conditional");
        }
        reserved.merge(
            order.accountId() + ":" +
                (Side.BUY == order.side() ? instrument.quoteAssetId() : instrument.baseAssetId()),
            order.heldAmount(), Long::sum);
        counts.merge((long)order.accountIndex() << 32 | instrument.instrumentId(), 1L, Long::sum);
    }

    /** An OPO list's proceeds; and for a stop buy its trailing distance, or what an amendment has rounded. */
    private boolean mayHoldMore(final Order order)
    {
        final OrderLists lists = machine.state().lists;
        return machine.featureLevel() >= 6 && (order.isPending() ?
            lists.contingencyType(lists.listOf(order.orderId())).isSizedByProceeds() :
            Side.BUY == order.side() && order.isWaiting() && (!order.hasLimit() || sharedHold(order) > 0));
    }

    private static void checkShown(final Order order)
    {
        final boolean isIceberg = Quantities.NULL_VALUE != order.displayLots();
        assertTrue(order.isByQuote() || order.shownLots() > 0, "an open order shows something");
        assertTrue(isIceberg && !order.isWaiting() ?
            order.shownLots() <= Math.min(order.displayLots(), order.leavesLots()) :
            order.shownLots() == order.leavesLots(), "an iceberg shows at most its display quantity");
    }

    /** What the first order of its list holds for it. */
    private long sharedHold(final Order order)
    {
        if (!order.isInList())
        {
            return 0;
        }
        final int list = machine.state().lists.listOf(order.orderId());
        final long firstId = machine.state().lists.listId(list) +
            (machine.state().lists.contingencyType(list).hasWorkingOrder() ? 1 : 0);
        final int first = machine.state().orders.open(firstId);
        return Order.NONE == first || order.orderId() <= firstId ? 0 :
            Math.min(expectedHold(order), machine.state().memory.newView().at(first).heldAmount());
    }

    private static long expectedHold(final Order order)
    {
        if (order.isPending())
        {
            return 0;
        }
        final Instrument instrument = order.instrument();
        if (Side.SELL == order.side())
        {
            return order.leavesLots() * instrument.basePerLot();
        }
        if (order.hasLimit())
        {
            return order.leavesLots() * order.priceTicks() * instrument.quotePerTickLot();
        }
        final long atStop = order.leavesLots() * order.stopPriceTicks() * instrument.quotePerTickLot();
        return order.isByQuote() ? order.quoteQuantity() : atStop + (atStop + 19) / 20;
    }

    @Override
    public void onClosedOrder(final OrderState order)
    {
        assertEquals(0, order.leavesLots(), "an ended order leaves nothing");
        final boolean isFilled = OrderStatus.FILLED == order.status();
        assertTrue(TimeInForce.FOK != order.timeInForce() || isFilled || 0 == order.cumLots(),
            "FOK fills whole or not at all");
        assertTrue(!isFilled || Quantities.NULL_VALUE == order.quantityLots() ||
            order.cumLots() == order.quantityLots(), "FILLED is whole");
    }

    @Override
    public void onTradedIds(final long evictedSecond, final long[] keys, final int count)
    {
        assertTrue(count > 0 && machine.nowNs() / 1_000_000_000 - evictedSecond <= 180, "a traded id has not expired");
    }

    @Override
    public void onTransfer(
        final long accountId,
        final RequestId transferId,
        final int kind,
        final long appliedTimeNs,
        final long fingerprint,
        final long available,
        final long heldAmount)
    {
        assertTrue(transferId.isValid(), "a remembered transfer has an id");
        assertTrue(TransferLog.DECLINED == kind || transfers.add(accountId + ":" + transferId + ":" + (0 == kind)),
            "an id is remembered once");
    }

    @Override
    public void onPendingWithdrawal(
        final long accountId, final RequestId transferId, final int assetId, final long amount)
    {
        assertTrue(amount > 0, "a pending withdrawal holds something");
        assertTrue(pending.add(accountId + ":" + transferId), "an id is pending once");
        assertFalse(transfers.contains(accountId + ":" + transferId + ":false"), "what is pending is not completed");
        reserved.merge(accountId + ":" + assetId, amount, Long::sum);
    }

    @Override
    public void onFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        assertTrue(feeGroupId > 0 && instrumentId >= 0, "an instrument's own rates are its own");
        final long key = (long)feeGroupId << 32 | instrumentId;
        assertTrue(key > lastFeeKey, "fees are in order");
        lastFeeKey = key;
    }

    @Override
    public void onOrderList(
        final long listId,
        final long accountId,
        final ContingencyType contingencyType,
        final RequestId clientListId)
    {
        ordersOfLists += machine.state().lists.openCount(machine.state().lists.find(listId));
        assertTrue(clientListId.isValid(), "a list has a client's id");
    }

    @Override
    public void onCountdown(final long accountId, final int instrumentId, final long deadlineNs)
    {
        assertTrue(deadlineNs > machine.nowNs(), "a countdown that has ended is gone");
    }

    @Override
    public void onApiKey(final ApiKeyState key)
    {
        assertTrue(key.isRevoked() || !key.name.isEmpty(), "a valid API key has a name");
    }

    @Override
    public void onControl(final ClosureReason closure, final long lastApprovalId)
    {
    }

    @Override
    public void onApprovalRule(final int assetId, final ApprovalRule rule)
    {
    }

    @Override
    public void onUnconfirmedHold(final long accountId, final RequestId transferId)
    {
        assertTrue(pending.contains(accountId + ":" + transferId), "an unconfirmed hold is pending");
    }

    @Override
    public void onLimit(final LimitKind kind, final long value)
    {
        assertTrue(kind.isValid(value) && kind.defaultValue() != value, "only a valid, changed limit is visited");
    }

    @Override
    public void onDiskFull()
    {
    }

    @Override
    public void onUnsettled(final long eventSeq, final long timeNs)
    {
        assertTrue(timeNs <= machine.nowNs(), "a sample is of the past");
    }

    @Override
    public void onLeap(final long lagNs, final long endTimeNs)
    {
        assertTrue(lagNs > 0 && endTimeNs <= machine.nowNs(), "a leap has ended");
    }

    @Override
    public void onSite(final SiteState site)
    {
        assertTrue(machine.state().isClosed() || 0 == site.tokenDigest, "no token outlasts the closure");
    }

    @Override
    public void onApproval(final Approval approval)
    {
    }

    @Override
    public void onMakerProtection(final MakerProtection protection)
    {
        assertTrue(protection.leftQuantity >= -1 && protection.leftQuantity <= protection.maxQuantity, "left to trade");
    }

    @Override
    public void onFillLimit(final int instrumentId, final int maxFills)
    {
        assertTrue(maxFills >= 0, "a limit on fills is set");
    }

    @Override
    public void onOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        assertTrue(limits.isValid(0 == instrumentId), "limits are valid");
    }

    @Override
    public void onOrderRates(
        final long accountId, final int perTenSeconds, final int perDay, final int inTenSeconds, final int inDay)
    {
        assertTrue(accountId > lastRatesAccountId || Quantities.NULL_VALUE == accountId, "order rates are in order");
        lastRatesAccountId = accountId;
        assertTrue(inDay >= inTenSeconds && inTenSeconds >= 0, "what was placed in ten seconds was placed in a day");
    }

    @Override
    public void onPendingOrder(final boolean isDue)
    {
        assertTrue(!isDue || !isDueOver, "orders that are due come first");
        isDueOver |= !isDue;
    }

    @Override
    public void onTrailingStop(
        final int trailingBps, final boolean isFollowing, final long bestTicks, final long bestRemainder)
    {
        assertTrue(trailingBps > 0, "an order follows the price by a distance");
    }
}
