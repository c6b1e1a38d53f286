package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.client.RequestKey;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.follow.ModelUpdater;
import io.lockstep.service.SimulatedNode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Attaches the real {@link ClusterAgent} to a simulated session, and to the events of whichever node leads. */
public final class SimulatedAgentFactory
{
    private SimulatedAgentFactory()
    {
    }

    /** @param sessions makes the client for the agent's listener. */
    public static ClusterAgent create(
        final NanoClock clock,
        final Function<ExchangeListener, ExchangeClient> sessions,
        final Supplier<SimulatedNode> leader,
        final EventRecorder recorder)
    {
        final ClusterAgent agent = new ClusterAgent(64, 0, TimeUnit.MILLISECONDS.toNanos(100),
            TimeUnit.SECONDS.toNanos(2), clock, () -> TimeUnit.NANOSECONDS.toMicros(clock.nanoTime()));
        agent.feed().record(recorder);
        agent.attach(new Link(sessions.apply(agent.listener())), new Feed(agent.feed(), leader));
        agent.onStart();
        return agent;
    }

    private record Link(ExchangeClient client) implements ClusterLink
    {
        @Override
        public int poll()
        {
            return client.poll();
        }

        @Override
        public boolean isConnected()
        {
            return client.isConnected();
        }

        @Override
        public long send(final ClusterCommand command, final RequestKey key)
        {
            return client.idempotent(key, 0, command.request()::sendTo);
        }

        @Override
        public long probe()
        {
            return client.queryBalances(1);
        }

        @Override
        public void close()
        {
            client.close();
        }
    }

    private record Feed(ModelUpdater model, Supplier<SimulatedNode> leader) implements EventFeed
    {
        @Override
        public int poll(final int eventLimit)
        {
            int count = 0;
            for (; count < eventLimit && model.readEventSeq() < leader.get().eventCount(); count++)
            {
                final long eventSeq = model.readEventSeq() + 1;
                final DirectBuffer event = leader.get().event(eventSeq);
                model.onEvent(event, 0, event.capacity(), eventSeq, eventSeq,
                    event.getLong(event.capacity() - Long.BYTES, ByteOrder.LITTLE_ENDIAN));
            }
            return count;
        }

        @Override
        public void close()
        {
            // Nothing is open.
        }
    }
}
