package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The reference model's open and retained closed orders, by id. */
final class ModelOrders
{
    final ModelProtections protections = new ModelProtections();
    /** The session of the current command. */
    long sessionId;
    final Map<Long, ModelOrder> open = new TreeMap<>();
    /** In the order in which they closed. */
    final Map<Long, ModelOrder> closed = new LinkedHashMap<>();
    /** The evicted orders that have traded, oldest first. */
    final List<TradedId> tradedIds = new ArrayList<>();
    private final Map<String, ModelOrder> byClientId = new HashMap<>();
    private final Limits limits;
    private long endedCount;
    private long second;
    long nextOrderId = 1;
    long nextTradeId = 1;

    ModelOrders(final Limits limits)
    {
        this.limits = limits;
    }

    record TradedId(long evictedSecond, long accountId, String clientOrderId, boolean isReusable)
    {
    }

    void advanceTime(final long nowNs)
    {
        second = TimeUnit.NANOSECONDS.toSeconds(nowNs);
        tradedIds.removeIf(id -> TimeUnit.SECONDS.toNanos(second - id.evictedSecond) > limits.tradedIdMemoryNs);
    }

    void checkUntraded(final PlaceOrder command, final ModelAccount account)
    {
        final String clientOrderId = command.clientOrderId.toString();
        Refused.when(!command.isIdFreedByClose && tradedIds.stream().anyMatch(id -> id.accountId == account.accountId &&
            id.clientOrderId.equals(clientOrderId) && !(id.isReusable && command.mayReuseId)),
            RejectCode.DUPLICATE_CLIENT_ORDER_ID);
    }

    void checkRoomForTradedIds()
    {
        Refused.when(tradedIds.size() >= limits.maxTradedIds, RejectCode.BUSY);
    }

    void add(final ModelOrder order)
    {
        order.orderId = nextOrderId++;
        open.put(order.orderId, order);
        byClientId.put(key(order.account, order.clientOrderId), order);
    }

    /** By the exchange's id; null when there is none or it was forgotten. */
    ModelOrder find(final long orderId)
    {
        final ModelOrder order = open.get(orderId);
        return null != order ? order : closed.get(orderId);
    }

    ModelOrder find(final ModelAccount account, final String clientOrderId)
    {
        return byClientId.get(key(account, clientOrderId));
    }

    /** Of which an order is open, by id. */
    List<ModelList> openLists()
    {
        return open.values().stream().map(order -> order.list).filter(Objects::nonNull).distinct()
            .sorted(Comparator.comparingLong(ModelList::listId)).toList();
    }

    int openCount(final ModelAccount account, final ModelInstrument instrument)
    {
        int count = 0;
        for (final ModelOrder order : open.values())
        {
            count += order.account == account && order.instrument == instrument ? 1 : 0;
        }
        return count;
    }

    /** Moves an order from the book to the closed orders. */
    void end(final ModelOrder order, final OrderStatus status, final CloseReason reason)
    {
        order.endStatus = status;
        order.endReason = reason;
        if (limits.featureLevel >= 9)
        {
            order.chainRole = order.roleAtClose();
        }
        order.endRules = order.instrument.definition;
        order.isWaiting = false;
        order.isPending = false;
        order.instrument.remove(order);
        open.remove(order.orderId);
        order.endNumber = ++endedCount;
        closed.put(order.orderId, order);
        closed.values().stream().takeWhile(old -> !isInWindow(old))
            .filter(old -> laterOfAccount(old) >= limits.minClosedOrdersPerAccount)
            .toList().forEach(this::forget);
    }

    private boolean isInWindow(final ModelOrder order)
    {
        return order.endNumber > endedCount - limits.maxClosedOrders;
    }

    private long laterOfAccount(final ModelOrder order)
    {
        return closed.values().stream()
            .filter(other -> other.account == order.account && other.endNumber > order.endNumber).count();
    }

    /** First the orders that accounts keep beyond the window, by account, then the window; each oldest first. */
    List<ModelOrder> closedInOrder()
    {
        return closed.values().stream().sorted(
            Comparator.comparingLong((ModelOrder order) -> isInWindow(order) ? Long.MAX_VALUE : order.account.accountId)
            .thenComparingLong(order -> order.endNumber)).toList();
    }

    void rename(final ModelOrder order, final String clientOrderId)
    {
        forgetId(order);
        // An earlier order with the old id may still be retained. The one that closed last wins.
        closed.values().stream()
            .filter(ended -> ended.account == order.account && ended.clientOrderId.equals(order.clientOrderId))
            .forEach(ended -> byClientId.put(key(ended.account, ended.clientOrderId), ended));
        order.clientOrderId = clientOrderId;
        byClientId.put(key(order.account, clientOrderId), order);
    }

    private void forget(final ModelOrder order)
    {
        closed.remove(order.orderId);
        if (limits.featureLevel >= 9 && order.cum > 0)
        {
            tradedIds.add(
                new TradedId(second, order.account.accountId, order.clientOrderId, order.endReason.isCancelByOwner()));
        }
        forgetId(order);
    }

    private void forgetId(final ModelOrder order)
    {
        byClientId.remove(key(order.account, order.clientOrderId), order);
        order.account.forgottenRequestTimeNs =
            Math.max(order.account.forgottenRequestTimeNs, order.requestTimeNs);
    }

    private static String key(final ModelAccount account, final String clientOrderId)
    {
        return account.accountId + "/" + clientOrderId;
    }
}
