package io.lockstep.idle;

import io.aeron.AeronCounters;
import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.broadcast.BroadcastBufferDescriptor;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

import java.nio.ByteBuffer;
import java.util.function.LongPredicate;

/** Reads a media driver's CnC file to detect work that no socket or signal announces. Used by the driver's thread. */
final class DriverMonitor
{
    private final ManyToOneRingBuffer commands;
    private final UnsafeBuffer responses;
    private final CountersReader counters;
    private final AtomicCounter shortSends;
    private final IntArrayList highWatermarks = new IntArrayList();
    private final IntArrayList rebuildPositions = new IntArrayList();
    private long controlPosition;
    private long shortSendCount;

    DriverMonitor(final MediaDriver.Context context)
    {
        final ByteBuffer cnc = context.countersValuesBuffer().byteBuffer();
        final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
        commands = new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(cnc, metaData));
        responses = CncFileDescriptor.createToClientsBuffer(cnc, metaData);
        counters = new CountersReader(context.countersMetaDataBuffer(), context.countersValuesBuffer());
        shortSends = context.systemCounters().get(SystemCounterDescriptor.SHORT_SENDS);
    }

    /** Whether a client has sent a command, or the driver a response or notification, since the last call. */
    boolean takeControlTraffic()
    {
        final long before = controlPosition;
        final long responsePosition = responses.getLongVolatile(responses.capacity() -
            BroadcastBufferDescriptor.TRAILER_LENGTH + BroadcastBufferDescriptor.TAIL_COUNTER_OFFSET);
        controlPosition = commands.producerPosition() + commands.consumerPosition() + responsePosition;
        return before != controlPosition;
    }

    /** Whether a socket has had a short send since the last call. */
    boolean takeShortSend()
    {
        final long before = shortSendCount;
        shortSendCount = shortSends.get();
        return before != shortSendCount;
    }

    /** Whether an image found by the last {@link #scan} has a gap, so that NAK timers are running. */
    boolean hasGap()
    {
        return sum(highWatermarks) != sum(rebuildPositions);
    }

    private long sum(final IntArrayList counterIds)
    {
        long sum = 0;
        for (int i = 0; i < counterIds.size(); i++)
        {
            sum += counters.getCounterValue(counterIds.getInt(i));
        }
        return sum;
    }

    /**
     * Rescans the counters for images and clients, which change only with control traffic. Returns whether every client
     * is a member of the group.
     */
    boolean scan(final LongPredicate isMember)
    {
        final boolean[] areMembers = {true};
        highWatermarks.clear();
        rebuildPositions.clear();
        counters.forEach((counterId, typeId, key, label) ->
        {
            switch (typeId)
            {
                case AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID -> highWatermarks.addInt(counterId);
                case AeronCounters.DRIVER_RECEIVER_POS_TYPE_ID -> rebuildPositions.addInt(counterId);
                default -> areMembers[0] &=
                    AeronCounters.DRIVER_HEARTBEAT_TYPE_ID != typeId || isMember.test(key.getLong(0));
            }
        });
        return areMembers[0];
    }
}
