package io.lockstep.gateway.feed;

import io.lockstep.projection.feed.PacketSink;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Writes a snapshot and then the increments to one WebSocket reader. The snapshot goes in slices, each after the socket
 * has taken the last. TLS encrypts a write at once, so a whole snapshot would stall the event loop, and cost its size
 * in memory for each reader. Confined to the event loop.
 */
final class WebSocketFeedConnection
{
    private static final int FINAL_BINARY = 0x82;
    private static final int TWO_BYTE_LENGTH = 126;
    private static final int SLICE_BYTES = 16_384;
    /** What Netty adds for each pending write. It bounds the number of small buffers. */
    private static final int ENTRY_OVERHEAD_BYTES = 96;

    private final Channel channel;
    private final int maxPendingBytes;
    private final Future<?> snapshotTimeout;
    private final Queue<ByteBuf> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private PacketBuffer snapshot;
    private int cursor;

    /** @param snapshotTimeout is cancelled once the snapshot is written, or the connection is closed. */
    WebSocketFeedConnection(
        final Channel channel, final int maxPendingBytes, final PacketBuffer snapshot, final Future<?> snapshotTimeout)
    {
        this.channel = channel;
        this.maxPendingBytes = maxPendingBytes;
        this.snapshot = snapshot;
        this.snapshotTimeout = snapshotTimeout;
    }

    /** A server's frames are not masked, so all readers can share the bytes. */
    static PacketSink framerInto(final ByteBuf frames)
    {
        return (buffer, offset, length) ->
        {
            frames.writeByte(FINAL_BINARY);
            if (length < TWO_BYTE_LENGTH)
            {
                frames.writeByte(length);
            }
            else
            {
                frames.writeByte(TWO_BYTE_LENGTH).writeShort(length);
            }
            frames.writeBytes(buffer.byteArray(), offset, length);
        };
    }

    void start()
    {
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(maxPendingBytes, maxPendingBytes));
        channel.closeFuture().addListener((closed) -> endSnapshot());
        writeSlice();
    }

    Channel channel()
    {
        return channel;
    }

    /** The snapshot that is being written, or null. */
    PacketBuffer snapshot()
    {
        return snapshot;
    }

    /** Returns false if the reader is too far behind. The caller keeps its reference to the frames. */
    boolean offer(final ByteBuf frames)
    {
        if (null == snapshot ? !channel.isWritable() : waitingBytes > maxPendingBytes)
        {
            return false;
        }
        if (null == snapshot)
        {
            channel.writeAndFlush(frames.retainedDuplicate(), channel.voidPromise());
        }
        else
        {
            waiting.add(frames.retainedDuplicate());
            waitingBytes += frames.readableBytes() + ENTRY_OVERHEAD_BYTES;
        }
        return true;
    }

    private void writeSlice()
    {
        if (null == snapshot || cursor == snapshot.limit())
        {
            endSnapshot();
            return;
        }
        final ByteBuf frames = ByteBufAllocator.DEFAULT.directBuffer(2 * SLICE_BYTES);
        final PacketSink framer = framerInto(frames);
        while (cursor < snapshot.limit() && frames.readableBytes() < SLICE_BYTES)
        {
            cursor = snapshot.read(cursor, framer);
        }
        channel.writeAndFlush(frames).addListener((written) ->
        {
            if (written.isSuccess())
            {
                // Unlike an executed task, a scheduled one lets the event loop serve its sockets first.
                channel.eventLoop().schedule(this::writeSlice, 0, TimeUnit.NANOSECONDS);
            }
        });
    }

    private void endSnapshot()
    {
        snapshot = null;
        snapshotTimeout.cancel(false);
        for (ByteBuf frames = waiting.poll(); null != frames; frames = waiting.poll())
        {
            if (channel.isOpen())
            {
                channel.write(frames, channel.voidPromise());
            }
            else
            {
                frames.release();
            }
        }
        if (channel.isOpen())
        {
            channel.flush();
        }
    }
}
