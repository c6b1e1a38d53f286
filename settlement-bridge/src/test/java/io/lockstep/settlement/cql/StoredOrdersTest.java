package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.core.types.OrderType;
import io.lockstep.gateway.model.HistoryStore.Dropped;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.store.CqlHistoryStore;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.service.OracleStream;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.sink.SinkStatus;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import static io.lockstep.settlement.cql.CqlHistoryStoreTest.comparable;
import static io.lockstep.settlement.cql.CqlHistoryStoreTest.oldestFirst;
import static io.lockstep.settlement.cql.CqlHistoryStoreTest.open;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * An order or a reject from a real Cassandra equals the one in the gateway's memory, field by field. The events are the
 * real core's, for commands with all kinds of orders and all modes of self-trade prevention.
 */
@Tag("system")
@Tag("slow")
@Timeout(180)
class StoredOrdersTest
{
    private static final String KEYSPACE = "all_kinds";
    private static final int EVERYTHING = 100_000;
    private static final int ORDER_TYPES = OrderType.values().length;

    @Test
    void shouldAnswerForEveryKindOfOrderAndRejectAsAModelThatKeepsAll() throws Exception
    {
        final List<byte[]> recorded = OracleStream.of(1, 5_000, FeatureLevel.LATEST, false).events();
        final EventView view = new EventView();
        final EventStreamFixture stream =
            new EventStreamFixture(view.wrap(new UnsafeBuffer(recorded.get(0)), 0).genesis().chainId());
        recorded.forEach(stream::append);
        final ReadModel model = new ReadModel(EVERYTHING, EVERYTHING);
        stream.events().forEach((event) -> model.apply(event.buffer(), 0));
        final List<OrderInfo> closed = LongStream.rangeClosed(1, recorded.size()).<OrderInfo>mapToObj(model::order)
            .filter((order) -> order instanceof OrderView known && !known.isOpen()).toList();
        final List<RejectedCommand> rejects = model.recentEvents().rejects().entries();
        final long accountId = closed.get(0).accountId();
        assertEquals(ORDER_TYPES, closed.stream().map(OrderInfo::orderType).distinct().count());
        assertEquals(Set.of(true, false), closed.stream().filter((order) -> order.extras().decrementedQuantity() > 0)
            .map((order) -> OrderInfo.NONE == order.quantity()).collect(Collectors.toSet()));
        assertTrue(closed.stream().anyMatch((order) -> order.extras().fields().memoSize() > 0));
        assertTrue(rejects.stream().anyMatch((reject) -> accountId == reject.accountId() && null != reject.side()));

        final SecuredStore store = SecuredStore.get();
        store.createKeyspace(KEYSPACE);
        try (CqlSink sink = new CqlSink(store.direct(SecuredStore.BRIDGE, KEYSPACE), new SinkStatus(), "test");
            CqlHistoryStore history = open(store.direct(SecuredStore.GATEWAY, KEYSPACE)))
        {
            sink.open();
            sink.write(stream.events());
            assertTrue(history.isThere());
            assertEndsOfChains(model, history, closed);
            assertAll(closed.stream().map((order) -> () -> assertEquals(
                answer(withoutSession((OrderView)order)),
                answer(history.closedOrder(order.orderId(), model.chainId())))));
            assertEquals(
                rejects.stream().filter((reject) -> accountId == reject.accountId())
                    .map(StoredOrdersTest::answer).toList(),
                oldestFirst(history.rejects(accountId, model.eventSeq())).map(StoredOrdersTest::answer).toList());
        }
    }

    /** Only the id of a chain's first order leads to another order, whichever events have replaced it. */
    private static void assertEndsOfChains(
        final ReadModel model, final CqlHistoryStore history, final List<OrderInfo> closed)
    {
        final List<OrderInfo> replaced =
            closed.stream().filter((order) -> CloseReason.REPLACED == order.closeReason()).toList();
        final Dropped dropped = new Dropped(model.chainId(), model.eventSeq(), model.clusterTimeNs());
        final Set<String> kinds = new TreeSet<>();
        for (final OrderInfo order : replaced)
        {
            final boolean isFirst = order.orderId() == order.chainOrderId();
            final OrderView end = (OrderView)(isFirst ? model.latestOfChain(order.orderId()) : order);
            final OrderInfo stored = history.endOfChain(order.orderId(), dropped);
            assertEquals(end.isOpen() ? null : end.orderId(), null == stored ? null : stored.orderId(), "" + order);
            if (end.orderId() == order.orderId())
            {
                kinds.add(isFirst ? "no chain" : "later id");
            }
            else
            {
                kinds.add(OrderView.NO_ORDER == end.replacedOrderId() ? "two events" : "one event");
            }
        }
        assertEquals(Set.of("later id", "no chain", "one event", "two events"), kinds);
    }

    /** The store has the creation of a list's pending order to the microsecond, which is the finest that APIs show. */
    private static String answer(final OrderInfo order)
    {
        return comparable(order).replaceFirst("(createTimeNs=\\d+)\\d{3}", "$1");
    }

    /** The store has a reject's time to the microsecond too. */
    private static String answer(final RejectedCommand reject)
    {
        return reject.toString().replaceFirst("(timeNs=\\d+)\\d{3}", "$1");
    }

    /** These two fields only serve to cancel an open order on a disconnect. No answer has them. */
    private static OrderInfo withoutSession(final OrderView order)
    {
        final OrderExtras extras = order.extras();
        final OrderFieldValues fields = new OrderFieldValues().set(extras.fields())
            .set(OrderField.CONNECTION_ID, OrderInfo.NONE).set(OrderField.SESSION_ID, OrderInfo.NONE);

        return new OrderView(order.terms(), order.progress(), new OrderExtras(
            fields, extras.decrementedQuantity(), extras.preventedMatchId(), extras.isClosedWhilePending()));
    }
}
