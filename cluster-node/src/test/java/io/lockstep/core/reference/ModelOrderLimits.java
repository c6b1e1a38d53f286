package io.lockstep.core.reference;

import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RejectCode;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The reference model's limits on counts of open orders, on amendments and on fills. */
final class ModelOrderLimits
{
    /** By instrument id, and 0 over all instruments; only those that are set. */
    final Map<Integer, OrderLimits> limits = new TreeMap<>();
    private final ModelCatalog catalog;
    private final ModelOrders orders;
    private final ModelEvents events;

    ModelOrderLimits(final ModelCatalog catalog, final ModelOrders orders, final ModelEvents events)
    {
        this.catalog = catalog;
        this.orders = orders;
        this.events = events;
    }

    private OrderLimits of(final int instrumentId)
    {
        return limits.getOrDefault(instrumentId, OrderLimits.NONE);
    }

    Answer set(final int instrumentId, final OrderLimits wanted)
    {
        if (0 != instrumentId)
        {
            catalog.instrument(instrumentId);
        }
        Refused.when(
            IntStream.of(wanted.maxOrders(), wanted.maxAlgoOrders(), wanted.maxIcebergOrders(), wanted.maxOrderLists(),
                wanted.maxAmendments()).anyMatch(limit -> limit < 0) ||
                (0 == instrumentId && 0 != wanted.maxAmendments()) || (0 != instrumentId && 0 != wanted.maxOrders()),
            RejectCode.INVALID_REFERENCE_DATA);
        if (wanted.equals(of(instrumentId)))
        {
            return Answer.duplicate();
        }

        limits.put(instrumentId, wanted);
        limits.remove(instrumentId, OrderLimits.NONE);
        events.orderLimitsChanged(instrumentId, wanted);
        return Answer.done();
    }

    Answer setFillLimit(final int instrumentId, final int wanted)
    {
        final int unset = -1;
        if (0 != instrumentId)
        {
            catalog.instrument(instrumentId);
        }
        Refused.when(wanted < 0 && (0 == instrumentId || wanted != unset), RejectCode.INVALID_REFERENCE_DATA);
        if (wanted == catalog.fillLimits.getOrDefault(instrumentId, unset))
        {
            return Answer.duplicate();
        }

        catalog.fillLimits.put(instrumentId, wanted);
        catalog.fillLimits.remove(instrumentId, unset);
        events.fillLimitChanged(instrumentId, wanted, of(instrumentId));
        return Answer.done();
    }

    /** Checks one new order, or the orders of one new list. */
    void check(final List<ModelOrder> added)
    {
        final ModelOrder first = added.get(0);
        final List<ModelOrder> all =
            orders.open.values().stream().filter(order -> order.account == first.account).toList();
        check(of(0).maxOrders(), all.size(), added.size(), RejectCode.TOO_MANY_ORDERS_ON_EXCHANGE);
        check(
            of(first.instrument.definition.instrumentId()),
            all.stream().filter(order -> order.instrument == first.instrument).toList(), added, "");
        check(of(0), all, added, "_ON_EXCHANGE");
    }

    private static void check(
        final OrderLimits limits, final List<ModelOrder> open, final List<ModelOrder> added, final String scope)
    {
        final Predicate<ModelOrder> isAlgo = order -> Combinations.isConditional(order.type);
        check(limits.maxAlgoOrders(), open.stream().filter(isAlgo).count(), added.stream().filter(isAlgo).count(),
            RejectCode.valueOf("TOO_MANY_ALGO_ORDERS" + scope));
        check(limits.maxIcebergOrders(), open.stream().filter(ModelOrder::isIceberg).count(),
            added.stream().filter(ModelOrder::isIceberg).count(),
            RejectCode.valueOf("TOO_MANY_ICEBERG_ORDERS" + scope));
        check(limits.maxOrderLists(),
            open.stream().filter(order -> null != order.list).map(order -> order.list.listId()).distinct().count(),
            added.size() > 1 ? 1 : 0, RejectCode.valueOf("TOO_MANY_ORDER_LISTS" + scope));
    }

    private static void check(final int limit, final long open, final long added, final RejectCode code)
    {
        if (0 != limit && added > 0 && open + added > limit)
        {
            throw new Refused(code, null, limit);
        }
    }

    /** The last check of an amendment. It counts only while there is a limit. */
    void countAmendment(final ModelOrder order)
    {
        final int limit = of(order.instrument.definition.instrumentId()).maxAmendments();
        check(limit, order.amendments, 1, RejectCode.TOO_MANY_AMENDMENTS);
        order.amendments += 0 == limit ? 0 : 1;
    }
}
