package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.RequestKey;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.BalanceReportEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CommandResultEncoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ExecutionReportEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.EventHeaderDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** An agent between a link and a feed that the test drives. */
abstract class AgentFixture
{
    static final long FOREVER = Long.MAX_VALUE;
    static final long SEND_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    static final long READ_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    static final NewOrder ORDER = new NewOrder(order("c1").price(5_000_000).quantity(10_000), 0, false);

    final FakeLink link = new FakeLink();
    final FakeFeed feed = new FakeFeed();
    final List<Outcome> outcomes = new ArrayList<>();
    final List<String> reads = new ArrayList<>();
    int affected;
    boolean isDuplicate;
    long nowNs = 1_000;
    long nowUs = 1_000_000;
    final ClusterAgent agent;
    final EventScript script = new EventScript(
        (buffer, offset) ->
        {
            final UnsafeBuffer copy = new UnsafeBuffer(buffer.byteArray().clone());
            final long eventSeq = new EventHeaderDecoder()
                .wrap(copy, offset + MessageHeaderDecoder.ENCODED_LENGTH).eventSeq();
            feed.events.add(() -> take(copy, offset, eventSeq));
        });

    AgentFixture()
    {
        this(4, 0);
    }

    AgentFixture(final int maxInFlight, final long maxWaitNs)
    {
        agent = new ClusterAgent(
            maxInFlight, maxWaitNs, SEND_TIMEOUT_NS, READ_TIMEOUT_NS, () -> nowNs, () -> nowUs);
    }

    static OrderRequest order(final String clientOrderId)
    {
        return new OrderRequest().accountId(1001).instrumentId(1).side(Side.SELL).clientOrderId(clientOrderId);
    }

    @BeforeEach
    void start()
    {
        agent.attach(link, feed);
        agent.onStart();
    }

    /** In the lane of orders, without an idempotency key. */
    boolean submit(final ClusterCommand command, final long expiresAtUs, final Consumer<Outcome> listener)
    {
        return submit(new Caller(Caller.Lane.TRADE, command.accountId()), command, expiresAtUs, listener);
    }

    /** Returns whether the command was admitted. */
    boolean submit(
        final Caller caller,
        final ClusterCommand command,
        final long expiresAtUs,
        final Consumer<Outcome> listener)
    {
        final CompletableFuture<Outcome> outcome = agent.submit(caller, command, null, expiresAtUs, Runnable::run);
        outcome.thenAccept(listener);
        return !outcome.isDone();
    }

    void ready()
    {
        script(4);
        balanceReport(link.lastId, 4);
        agent.doWork();
        assertNull(agent.status().notReady());
    }

    private void take(final UnsafeBuffer event, final int offset, final long eventSeq)
    {
        agent.feed().onEvent(event, offset, 0, eventSeq, 0, 0);
    }

    /** Feed some events, each its own command, and let the agent take them. */
    void script(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            script.account(100 + script.eventSeq());
            agent.doWork();
        }
    }

    Outcome only()
    {
        assertEquals(1, outcomes.size(), outcomes.toString());
        return outcomes.get(0);
    }

    /** Returns whether the read was admitted. */
    boolean read(final String name)
    {
        return read(Caller.ANONYMOUS, (model) -> name + '@' + model.eventSeq(), name + " timed out");
    }

    boolean read(final Caller caller, final Function<ReadModel, String> query, final String atTimeout)
    {
        final CompletableFuture<String> result = agent.read(caller, query, () -> atTimeout, Runnable::run);
        if (result.isDone())
        {
            return false;
        }
        result.thenAccept(reads::add);
        return true;
    }

    void report(
        final long correlationId,
        final long eventSeq,
        final String clientOrderId,
        final ExecType execType,
        final OrderStatus status,
        final boolean isLast)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
        new ExecutionReportEncoder().wrap(buffer, 0).correlationId(correlationId).eventSeq(eventSeq).accountId(1001)
            .orderId(9).tradeId(eventSeq).clusterTimeNs(2_000_000).createTimeNs(1_000_000).price(5_000_000)
            .accountSeq(7)
            .quantity(10_000).quoteQuantity(OrderInfo.NONE).lastPrice(5_000_000).lastQuantity(5_000)
            .cumQuantity(10_000).cumQuoteAmount(1).leavesQuantity(0).feeAmount(3).instrumentId(1).feeAssetId(2)
            .side(Side.SELL).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC).execType(execType)
            .orderStatus(status).closeReason(CloseReason.NONE).isMaker(Bool.FALSE)
            .lastOfCommand(isLast ? Bool.TRUE : Bool.FALSE)
            .duplicate(isDuplicate ? Bool.TRUE : Bool.FALSE).clientOrderId(clientOrderId);
        agent.listener().onExecutionReport(new ExecutionReportDecoder().wrap(
            buffer, 0, ExecutionReportEncoder.BLOCK_LENGTH, ExecutionReportEncoder.SCHEMA_VERSION));
    }

    void result(final long correlationId, final long eventSeq, final RejectCode code)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new CommandResultEncoder().wrap(buffer, 0).correlationId(correlationId).eventSeq(eventSeq).code(code)
            .affectedOrders(affected).orderStatus(OrderStatus.NULL_VAL).duplicate(Bool.FALSE).requestId("r");
        agent.listener().onCommandResult(new CommandResultDecoder().wrap(
            buffer, 0, CommandResultEncoder.BLOCK_LENGTH, CommandResultEncoder.SCHEMA_VERSION));
    }

    void balanceReport(final long correlationId, final long eventSeq)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new BalanceReportEncoder().wrap(buffer, 0).correlationId(correlationId).accountId(1).asOfEventSeq(eventSeq)
            .accountStatus(AccountStatus.ACTIVE).lastOfCommand(Bool.TRUE).balancesCount(0);
        agent.listener().onBalanceReport(new BalanceReportDecoder().wrap(
            buffer, 0, BalanceReportEncoder.BLOCK_LENGTH, BalanceReportEncoder.SCHEMA_VERSION));
    }

    static final class FakeLink implements ClusterLink
    {
        final List<ClusterCommand> sent = new ArrayList<>();
        boolean isConnected = true;
        boolean isClosed;
        RuntimeException failure;
        ClusterCommand heldBack;
        long answer;
        long lastId;
        int probes;
        int waitingFragments;
        int polls;

        @Override
        public int poll()
        {
            polls++;
            final int polled = Math.min(10, waitingFragments);
            waitingFragments -= polled;
            return polled;
        }

        @Override
        public boolean isConnected()
        {
            return isConnected;
        }

        @Override
        public long send(final ClusterCommand command, final RequestKey key)
        {
            if (null != failure)
            {
                throw failure;
            }
            if (answer < 0)
            {
                return answer;
            }
            if (command.equals(heldBack))
            {
                return BACK_PRESSURED;
            }
            sent.add(command);
            return ++lastId;
        }

        @Override
        public long probe()
        {
            probes++;
            return ++lastId;
        }

        @Override
        public void close()
        {
            isClosed = true;
        }
    }

    static final class FakeFeed implements EventFeed
    {
        final List<Runnable> events = new ArrayList<>();
        RuntimeException failure;
        boolean isClosed;
        int failures;
        int limit = Integer.MAX_VALUE;
        EventFeed secondTail;

        @Override
        public EventFeed openTail(final Checkpoint checkpoint, final EventHandler handler)
        {
            return secondTail;
        }

        @Override
        public int poll(final int eventLimit)
        {
            if (null != failure)
            {
                failures++;
                throw failure;
            }
            int polled = 0;
            while (!events.isEmpty() && polled < limit)
            {
                events.remove(0).run();
                polled++;
            }
            return polled;
        }

        @Override
        public void close()
        {
            isClosed = true;
        }
    }
}
