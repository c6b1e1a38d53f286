package io.lockstep.service;

import io.lockstep.client.EventHandler;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.sbe.EventStream;
import io.lockstep.service.events.EventChannel;
import io.lockstep.service.events.EventEncoder;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * Runs the node's event encoder without a node, and passes each finished event to a handler. It is in the service's
 * package because the encoder is package-private. Single-threaded.
 */
public final class StandaloneEventEncoder
{
    /** The approximate size of a command in the Raft log. */
    private static final long LOG_BYTES_PER_COMMAND = 192;

    private final CommandContext command = new CommandContext();
    private final ServiceStatus status = new ServiceStatus();
    private final EventPublisher publisher = new EventPublisher(command, status);
    private final ExchangeEvents encoder = new EventEncoder(command, publisher, status);
    private final UnsafeBuffer memory = new UnsafeBuffer(
        ByteBuffer.allocateDirect(EventStream.MAX_EVENT_LENGTH + EventStream.FRAME_HEADER_LENGTH));
    private final OneEvent channel = new OneEvent();
    private final EventHandler handler;
    private int length;

    /**
     * A channel with room for one event. That suffices, because the publisher finishes each event before it claims the
     * next.
     */
    private final class OneEvent implements EventChannel
    {
        private long position;

        @Override
        public long claim(final long endPosition, final int eventLength)
        {
            handOver(publisher.eventSeq());
            length = eventLength;
            position = endPosition;
            return memory.addressOffset() + EventStream.FRAME_HEADER_LENGTH;
        }

        @Override
        public void commit()
        {
            // The handler gets the event at the next claim, or at the end of the command.
        }
    }

    /** @param handler receives each event, in order. */
    public StandaloneEventEncoder(final EventHandler handler)
    {
        this.handler = handler;
        publisher.start(channel, RecordedTail.emptyAt(0));
        publisher.onNewLeadershipTerm(0);
    }

    private void handOver(final long eventSeq)
    {
        if (0 != length)
        {
            handler.onEvent(
                memory, EventStream.FRAME_HEADER_LENGTH, length, eventSeq, channel.position, publisher.chainHash());
            length = 0;
        }
    }

    /** The listener to pass to the state machine. */
    public ExchangeEvents listener()
    {
        return encoder;
    }

    /** Call before each command, with its cluster time. */
    public void beginCommand(final long nowNs)
    {
        command.logPosition += LOG_BYTES_PER_COMMAND;
        publisher.beginCommand(nowNs);
    }

    /** Call after each command. */
    public void endCommand()
    {
        publisher.endCommand();
        handOver(publisher.eventSeq());
    }
}
