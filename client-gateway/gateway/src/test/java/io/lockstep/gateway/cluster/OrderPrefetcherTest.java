package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.gateway.follow.AccountsProjection;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.order.MassCancelCollector;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OrderPrefetcherTest extends AgentFixture
{
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final String READ = "read";
    private static final String FALLBACK = "fallback";

    /** The events that the model lacks. */
    private final List<Event> lag = new ArrayList<>();
    private final EventScript events = new EventScript(this::onEvent);
    private long eventCount;
    private long orderId;
    private boolean isModelPaused;
    private int tailCount;

    private record Event(UnsafeBuffer buffer, int offset, long eventSeq)
    {
        void sendTo(final EventHandler handler)
        {
            handler.onEvent(buffer, offset, 0, eventSeq, 0, 0);
        }
    }

    /** Without a handler it is the model's feed, which delivers nothing. */
    private final class LagFeed implements EventFeed
    {
        private final EventHandler handler;
        private int index;

        private LagFeed(final EventHandler handler)
        {
            this.handler = handler;
        }

        @Override
        public int poll(final int eventLimit)
        {
            if (null == handler || index == lag.size())
            {
                return 0;
            }
            lag.get(index++).sendTo(handler);
            return 1;
        }

        @Override
        public EventFeed openTail(final Checkpoint checkpoint, final EventHandler reader)
        {
            tailCount++;
            return new LagFeed(reader);
        }

        @Override
        public void close()
        {
        }
    }

    private void onEvent(final UnsafeBuffer buffer, final int offset)
    {
        if (isModelPaused)
        {
            lag.add(new Event(new UnsafeBuffer(buffer.byteArray().clone()), offset, ++eventCount));
        }
        else
        {
            new Event(buffer, offset, ++eventCount).sendTo(agent.feed());
        }
    }

    @BeforeEach
    void catchUp()
    {
        agent.attach(link, new LagFeed(null));
        events.reference().account(ALICE).account(BOB)
            .deposit(ALICE, EventScript.BTC, Long.MAX_VALUE / 4).deposit(BOB, EventScript.BTC, Long.MAX_VALUE / 4);
        agent.doWork();
        balanceReport(link.lastId, eventCount);
        agent.doWork();
    }

    private void place(final long accountId)
    {
        events.limit(++orderId, accountId, Side.SELL, TimeInForce.GTC, 100, 1, "c" + orderId);
    }

    private void cancel(final long id)
    {
        events.closed(id, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 0);
    }

    private CompletableFuture<String> readOrders(final long accountId)
    {
        return agent.readOrders(
            new Caller(Caller.Lane.TRADE, accountId), accountId, eventCount, (orders) -> READ, () -> FALLBACK,
            Runnable::run);
    }

    private CompletableFuture<String> placeAndRead(final long accountId)
    {
        isModelPaused = true;
        place(accountId);
        return readOrders(accountId);
    }

    /** Lets the reads wait so long that they are read ahead, but not so long that they time out. */
    private void readAhead()
    {
        nowNs += READ_TIMEOUT_NS / 4;
        agent.doWork();
        agent.doWork();
    }

    @Test
    void shouldAdmitOrdersAndOtherReadsHoweverManyResponsesOfOneAccountWait()
    {
        placeAndRead(ALICE);
        final long waitingCount =
            Stream.generate(() -> readOrders(ALICE)).limit(2_000).filter((read) -> !read.isDone()).count();

        assertTrue(submit(new Caller(Caller.Lane.TRADE, BOB), ORDER, FOREVER, outcomes::add));
        assertEquals(AdmissionControl.MIN_RESERVE - 1, waitingCount);
        final CompletableFuture<String> other = readOrders(BOB);
        for (int i = 0; i < 5; i++)
        {
            agent.doWork();
        }
        readAhead();
        assertEquals(READ, other.getNow(null));
        assertEquals(1, agent.status().inFlight(), "only the order is left");
    }

    @Test
    void shouldKeepOneTailForAccountsThatTakeTurns()
    {
        for (int turn = 0; turn < 6; turn++)
        {
            final CompletableFuture<String> read = placeAndRead(0 == turn % 2 ? ALICE : BOB);
            readAhead();
            assertEquals(READ, read.getNow(null));
        }

        assertEquals(2, tailCount);
    }

    @Test
    void shouldServeOthersPastAnAccountWithTooManyOrders()
    {
        for (int i = 0; i <= MassCancelCollector.MAX_ORDERS; i++)
        {
            place(ALICE);
        }
        placeAndRead(BOB);
        readAhead();

        final CompletableFuture<String> oversized = placeAndRead(ALICE);
        readAhead();
        final CompletableFuture<String> other = placeAndRead(BOB);
        readAhead();

        assertEquals(READ, other.getNow(null));
        assertEquals(1, tailCount);
        nowNs += READ_TIMEOUT_NS;
        agent.doWork();
        assertEquals(FALLBACK, oversized.getNow(null));
    }

    @Test
    void shouldListEachOrderOnceThatClosedBeforeOrAfterItsStart()
    {
        Stream.of(ALICE, ALICE, ALICE).forEach(this::place);
        cancel(2);
        final AccountsProjection projection = new AccountsProjection(agent.feed().model());
        projection.add(ALICE);
        isModelPaused = true;
        cancel(3);
        cancel(1);
        lag.forEach((event) -> event.sendTo(projection));
        lag.get(0).sendTo(agent.feed());

        final List<OrderInfo> closed =
            projection.ordersOf(ALICE, eventCount).closedOrders(Set.of(CloseReason.MASS_CANCEL), 1, eventCount);

        assertEquals(List.of(1L, 2L, 3L), closed.stream().map(OrderInfo::orderId).toList());
    }
}
