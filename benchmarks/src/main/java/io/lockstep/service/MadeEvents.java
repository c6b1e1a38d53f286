package io.lockstep.service;

import io.lockstep.client.EventHandler;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.sbe.EventStream;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * A node's own event encoder outside of a node, which hands each finished event over. Lives in this package because the
 * encoder is nobody else's business. Used from one thread.
 */
public final class MadeEvents
{
    /** What a command takes in the consensus log, more or less. */
    private static final long LOG_BYTES_PER_COMMAND = 192;

    private final CommandContext command = new CommandContext();
    private final NodeStatus status = new NodeStatus();
    private final EventPublisher publisher = new EventPublisher(command, status);
    private final ExchangeEvents encoder = new EventEncoder(command, publisher, status);
    private final UnsafeBuffer memory = new UnsafeBuffer(
        ByteBuffer.allocateDirect(EventStream.MAX_EVENT_LENGTH + EventStream.FRAME_HEADER_LENGTH));
    private final OneEvent channel = new OneEvent();
    private final EventHandler handler;
    private int length;

    /** The publisher finishes an event before it begins the next one. */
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
            // It is handed over when the next one begins, or the command ends.
        }
    }

    /**
     * @param handler told of each event, in order.
     */
    public MadeEvents(final EventHandler handler)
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

    /**
     * @return where a core is to tell what happened.
     */
    public ExchangeEvents listener()
    {
        return encoder;
    }

    /**
     * @param nowNs cluster time of the next command.
     */
    public void beginCommand(final long nowNs)
    {
        command.logPosition += LOG_BYTES_PER_COMMAND;
        publisher.beginCommand(nowNs);
    }

    /** The command has been applied. */
    public void endCommand()
    {
        publisher.endCommand();
        handOver(publisher.eventSeq());
    }
}
