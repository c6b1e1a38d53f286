package io.lockstep.gateway.feed;

import io.lockstep.client.Checkpoint;
import io.lockstep.projection.feed.FeedTranslator;
import io.lockstep.projection.feed.PacketSink;
import io.lockstep.util.Digests;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * A translator's state and its place in the event stream. The last event is read again after a restart: its chain hash
 * proves that the state belongs to the cluster's history, even if no later event exists.
 *
 * @param before the position before the translator's last event.
 * @param lastHash the chain hash of that event.
 */
record FeedCheckpoint(Checkpoint before, long lastHash, FeedTranslator translator)
{
    /** The ASCII bytes of "LOCKFEED". */
    private static final long MAGIC = 0x4C4F434B46454544L;

    /** @throws IOException if the bytes are not a whole checkpoint. */
    static FeedCheckpoint decode(final byte[] bytes, final PacketSink increments) throws IOException
    {
        final int length = bytes.length - Integer.BYTES;
        if (length < 0 || Digests.crc32c(bytes, length) != ByteBuffer.wrap(bytes).getInt(length))
        {
            throw new IOException("checksum mismatch");
        }
        final DataInputStream input = new DataInputStream(new ByteArrayInputStream(bytes, 0, length));
        if (MAGIC != input.readLong())
        {
            throw new IOException("not a checkpoint of a feed");
        }
        return new FeedCheckpoint(new Checkpoint(input.readLong(), input.readLong(), input.readLong()),
            input.readLong(), FeedTranslator.load(input, increments));
    }

    /** Call it on the translator's thread. The checksum is left to {@link #seal}, which another thread may call. */
    byte[] encode()
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream output = new DataOutputStream(bytes))
        {
            output.writeLong(MAGIC);
            output.writeLong(before.eventSeq());
            output.writeLong(before.position());
            output.writeLong(before.chainHash());
            output.writeLong(lastHash);
            translator.save(output);
            output.writeInt(0);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
    }

    static byte[] seal(final byte[] encoded)
    {
        final int length = encoded.length - Integer.BYTES;
        return ByteBuffer.wrap(encoded).putInt(length, Digests.crc32c(encoded, length)).array();
    }
}
