package io.lockstep.gateway.model;

import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.CloseReason;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One account: balances, open orders, and of each market the last ended orders and the last trades. Mutable; only the
 * read model's thread touches it.
 */
public final class AccountView
{
    private final long accountId;
    private final Map<Integer, BalanceView> balances = new TreeMap<>();
    private final AccountHistory history = new AccountHistory();
    private final AccountMoney money = new AccountMoney();
    private final TreeMap<Long, OrderView> openOrders = new TreeMap<>();
    private final Map<String, OrderView> byClientOrderId = new HashMap<>();
    private AccountStatus status = AccountStatus.ACTIVE;
    private int feeGroupId;
    private long updateTimeNs;
    private long restoredEventSeq;

    AccountView(final long accountId)
    {
        this.accountId = accountId;
    }

    /**
     * Whose this is.
     *
     * @return the account id.
     */
    public long accountId()
    {
        return accountId;
    }

    /**
     * Whether it may trade.
     *
     * @return the status.
     */
    public AccountStatus status()
    {
        return status;
    }

    /**
     * Which rates it pays.
     *
     * @return the fee group; 0 for the instruments' own rates.
     */
    public int feeGroupId()
    {
        return feeGroupId;
    }

    /**
     * When a balance last changed.
     *
     * @return nanoseconds since the epoch; 0 for never.
     */
    public long updateTimeNs()
    {
        return updateTimeNs;
    }

    /**
     * All balances that ever changed.
     *
     * @return them by asset id.
     */
    public Collection<BalanceView> balances()
    {
        return Collections.unmodifiableCollection(balances.values());
    }

    /**
     * One balance.
     *
     * @param assetId of the asset.
     * @return the balance, zero when it never changed.
     */
    public BalanceView balance(final int assetId)
    {
        return balances.getOrDefault(assetId, new BalanceView(assetId, 0, 0, 0));
    }

    /**
     * Find an order, open or closed lately.
     *
     * @param orderId of it.
     * @return the order, or null.
     */
    public OrderState order(final long orderId)
    {
        return history.order(orderId);
    }

    /**
     * Find an order, open or closed lately; with several that had the id, the last.
     *
     * @param clientOrderId of it.
     * @return the order, or null.
     */
    public OrderState order(final String clientOrderId)
    {
        return byClientOrderId.get(clientOrderId);
    }

    /**
     * Find the order whose place another took.
     *
     * @param orderId of the order that took it.
     * @return the order that ended, or null when there is none or it is no longer kept.
     */
    public OrderState replacedBy(final long orderId)
    {
        final OrderView order = history.order(orderId);
        return null == order ? null : history.order(order.replacedOrderId());
    }

    /**
     * Orders that ended by one command.
     *
     * @param reasons       of their end.
     * @param beginEventSeq first event of the command.
     * @param endEventSeq   last event of the command.
     * @return them by id.
     */
    public List<OrderState> closedOrders(
        final Set<CloseReason> reasons, final long beginEventSeq, final long endEventSeq)
    {
        final List<OrderState> found = new ArrayList<>();
        history.orders()
            .filter((order) -> reasons.contains(order.closeReason()) && order.eventSeq() >= beginEventSeq &&
                order.eventSeq() <= endEventSeq)
            .forEach(found::add);
        return found;
    }

    /**
     * Whether an order has changed after an event.
     *
     * @param orderId  of it.
     * @param eventSeq of the event.
     * @return true if so; false when it has not, or is not kept.
     */
    public boolean hasChangedAfter(final long orderId, final long eventSeq)
    {
        final OrderView order = history.order(orderId);
        return null != order && order.eventSeq() > eventSeq;
    }

    /**
     * Whether an order is open.
     *
     * @param orderId of it.
     * @return true if so.
     */
    public boolean isOpen(final long orderId)
    {
        return openOrders.containsKey(orderId);
    }

    /**
     * Open orders.
     *
     * @param filter which.
     * @return them by id.
     */
    public List<OrderState> openOrders(final Predicate<OrderState> filter)
    {
        final List<OrderState> found = new ArrayList<>();
        openOrders.values().stream().filter(filter).forEach(found::add);
        return found;
    }

    /**
     * How many orders are open in an instrument.
     *
     * @param instrumentId of it.
     * @return their number.
     */
    public int openOrderCount(final int instrumentId)
    {
        return (int)openOrders.values().stream().filter((order) -> order.instrumentId() == instrumentId).count();
    }

    /**
     * Orders, open or ended lately.
     *
     * @param query which.
     * @return a page of them.
     */
    public HistoryPage<OrderState> orders(final HistoryQuery query)
    {
        return history.orders(query);
    }

    /**
     * Last trades.
     *
     * @param query which.
     * @return a page of them.
     */
    public HistoryPage<AccountTrade> trades(final HistoryQuery query)
    {
        return history.trades(query);
    }

    /**
     * Deposits, withdrawals, and balances of the last days.
     *
     * @return them, to be read at once.
     */
    public AccountMoney money()
    {
        return money;
    }

    void change(final AccountStatus newStatus, final int newFeeGroupId)
    {
        status = newStatus;
        feeGroupId = newFeeGroupId;
    }

    /** A leg with a version that is not newer is no leg, and is left out. Returns versions missed in between. */
    long leg(final int assetId, final long available, final long held, final long version, final long timeNs)
    {
        final long previous = balance(assetId).version();
        if (version <= previous)
        {
            return 0;
        }
        balances.put(assetId, new BalanceView(assetId, available, held, version));
        updateTimeNs = timeNs;
        return version - previous - 1;
    }

    void add(final OrderView order)
    {
        history.market(order.instrumentId()).orders.put(order.orderId(), order);
        openOrders.put(order.orderId(), order);
        byClientOrderId.put(order.clientOrderId(), order);
    }

    void rename(final OrderView order, final String clientOrderId)
    {
        byClientOrderId.remove(order.clientOrderId(), order);
        order.rename(clientOrderId);
        byClientOrderId.put(clientOrderId, order);
    }

    /** An order has ended; returns false when it had before. */
    boolean close(final OrderView order)
    {
        return null != openOrders.remove(order.orderId());
    }

    /** An ended order is no longer kept. */
    void forget(final OrderView order)
    {
        history.market(order.instrumentId()).orders.remove(order.orderId());
        byClientOrderId.remove(order.clientOrderId(), order);
    }

    AccountMarket market(final int instrumentId)
    {
        return history.market(instrumentId);
    }

    Set<Integer> instrumentIds()
    {
        return history.instrumentIds();
    }

    /** The last event that it had when its image was made; that and earlier ones must not change it again. */
    long restoredEventSeq()
    {
        return restoredEventSeq;
    }

    /** All but orders and trades. */
    void image(final ModelImage image, final AccountMoney.Pools moneyPools, final long eventSeq)
    {
        restoredEventSeq = image.value(image.isReading() ? 0 : eventSeq);
        status = AccountStatus.get(image.code(status.value()));
        feeGroupId = image.value(feeGroupId);
        updateTimeNs = image.value(updateTimeNs);
        final List<BalanceView> known = new ArrayList<>(balances.values());
        image.each(known, BalanceView.NONE, (balance) -> balance.image(image));
        known.forEach((balance) -> balances.put(balance.assetId(), balance));
        money.image(image, moneyPools);
        history.miss(MissingHistory.image(image, history.missing()));
    }

    /** Its past is not known. */
    void restore(final MissingHistory missing)
    {
        history.miss(missing);
        money.miss(missing);
    }

    void restore(final BalanceView balance, final long timeNs)
    {
        balances.put(balance.assetId(), balance);
        updateTimeNs = timeNs;
    }

    /** Take an order as it was, open or ended. */
    void restore(final OrderView order)
    {
        history.market(order.instrumentId()).orders.put(order.orderId(), order);
        if (order.isOpen())
        {
            openOrders.put(order.orderId(), order);
            byClientOrderId.put(order.clientOrderId(), order);
        }
    }

    /** Of several orders with the same id of the client, the open one is found, else the one that ended last. */
    void restoreEndedClientOrderIds()
    {
        history.orders().sorted(Comparator.comparingLong(OrderView::eventSeq).reversed())
            .forEach((order) -> byClientOrderId.putIfAbsent(order.clientOrderId(), order));
    }
}
