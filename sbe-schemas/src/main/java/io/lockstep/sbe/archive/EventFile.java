package io.lockstep.sbe.archive;

import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The verified content of one archive file, with a cursor over its events. A file holds the events of one term of the
 * stream and the first event of the next term, so that consecutive files overlap by one event. Not thread-safe.
 * <pre>
 * | "LSEVENTS" | version 4 | count 4 | firstSeq 8 | startPosition 8 | firstHash 8 | lastHash 8 |
 * | length 4 | event | length 4 | event | ... | SHA-256 of all earlier bytes |
 * </pre>
 * A compressed file has version 2, and the same header and name:
 * <pre>
 * | header | length of the uncompressed file 4 | output of {@link EventCompressor} | SHA-256 of all earlier bytes |
 * </pre>
 */
public final class EventFile
{
    private static final byte[] MAGIC = "LSEVENTS".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final int COMPRESSED_VERSION = 2;
    private static final int VERSION_OFFSET = 8;
    private static final int COUNT_OFFSET = 12;
    private static final int FIRST_SEQ_OFFSET = 16;
    private static final int START_POSITION_OFFSET = 24;
    private static final int FIRST_HASH_OFFSET = 32;
    private static final int LAST_HASH_OFFSET = 40;
    private static final int HEADER_LENGTH = 48;
    private static final int DIGEST_LENGTH = 32;
    private static final int COMPRESSED_OFFSET = HEADER_LENGTH + Integer.BYTES;
    private static final int CHAIN_ID_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + GenesisRecordedDecoder.chainIdEncodingOffset();

    static final int MIN_EVENT_LENGTH =
        MessageHeaderDecoder.ENCODED_LENGTH + EventHeaderDecoder.ENCODED_LENGTH + EventChain.HASH_LENGTH;
    /**
     * The maximum file length. An event takes less room in a file than its frame does in the term, so a term's length
     * is a bound.
     */
    static final int MAX_LENGTH = HEADER_LENGTH + EventStream.TERM_LENGTH + EventStream.MTU_LENGTH + DIGEST_LENGTH;

    private final UnsafeBuffer buffer;
    private final int end;
    private int offset;
    private int length;
    private long position;

    private EventFile(final byte[] bytes, final int fileLength)
    {
        buffer = new UnsafeBuffer(bytes, 0, fileLength);
        end = fileLength - DIGEST_LENGTH;
    }

    /**
     * Verifies the SHA-256, the header, and the sequence numbers and hash chain of the events.
     *
     * @param origin names the bytes in an error message.
     */
    static EventFile of(final byte[] bytes, final int fileLength, final Object origin) throws DamagedArchiveException
    {
        final EventFile stored = new EventFile(bytes, fileLength);
        require(stored.verifyEnvelope(), origin);
        try
        {
            return (VERSION == stored.version() ? stored : stored.expand()).verified(origin);
        }
        catch (final DataFormatException ex)
        {
            throw new DamagedArchiveException(origin + " cannot be decompressed: " + ex.getMessage());
        }
    }

    private static void require(final String problem, final Object origin) throws DamagedArchiveException
    {
        if (null != problem)
        {
            throw new DamagedArchiveException(origin + " " + problem);
        }
    }

    private EventFile verified(final Object origin) throws DamagedArchiveException
    {
        require(verifyEvents(), origin);
        rewind();
        return this;
    }

    private int version()
    {
        return buffer.getInt(VERSION_OFFSET, LITTLE_ENDIAN);
    }

    private EventFile expand() throws DataFormatException
    {
        final int fileLength = end < COMPRESSED_OFFSET ? 0 : buffer.getInt(HEADER_LENGTH, LITTLE_ENDIAN);
        if (fileLength < HEADER_LENGTH + DIGEST_LENGTH || fileLength > MAX_LENGTH)
        {
            throw new DataFormatException("its uncompressed length must be from " + (HEADER_LENGTH + DIGEST_LENGTH) +
                " to " + MAX_LENGTH + ", not " + fileLength);
        }

        final EventFile file = new EventFile(new byte[fileLength], fileLength);
        file.buffer.putBytes(0, buffer, 0, HEADER_LENGTH);
        file.buffer.putInt(VERSION_OFFSET, VERSION, LITTLE_ENDIAN);
        final Inflater input = new Inflater();
        try
        {
            input.setInput(buffer.byteArray(), COMPRESSED_OFFSET, end - COMPRESSED_OFFSET);
            new EventCompressor().expand(input, name().firstHash(), file.buffer, HEADER_LENGTH, file.end);
            return file;
        }
        finally
        {
            input.end();
        }
    }

    private String verifyEnvelope()
    {
        final byte[] bytes = buffer.byteArray();
        if (end < HEADER_LENGTH)
        {
            return "is truncated: it has " + buffer.capacity() + " bytes";
        }
        if (!Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length))
        {
            return "is not a file of an event archive";
        }
        if (!Arrays.equals(bytes, end, buffer.capacity(), digest(bytes, end), 0, DIGEST_LENGTH))
        {
            return "is truncated or changed: its SHA-256 is wrong";
        }
        return VERSION == version() || COMPRESSED_VERSION == version() ? null :
            "has format " + version() + ", and this release reads " + VERSION + " and " + COMPRESSED_VERSION;
    }

    private String verifyEvents()
    {
        final EventFileName name = name();
        long expectedSeq = name.firstSeq();
        long hash = 0;
        rewind();
        while (next())
        {
            if (length < MIN_EVENT_LENGTH || length > Math.min(EventStream.MAX_EVENT_LENGTH, end - offset) ||
                expectedSeq != eventSeqOf(buffer, offset))
            {
                return "lacks event " + expectedSeq;
            }
            final boolean isFirst = expectedSeq == name.firstSeq();
            final long previous = 1 == expectedSeq ? buffer.getLong(offset + CHAIN_ID_OFFSET, LITTLE_ENDIAN) : hash;
            hash = hashOf(buffer, offset, length);
            // The hash chain of a file's first event is verified with the previous file, which ends with that event.
            if (isFirst && hash != name.firstHash() ||
                (!isFirst || 1 == expectedSeq) && hash != EventChain.next(previous, buffer, offset, length))
            {
                return "breaks the hash chain at event " + expectedSeq;
            }
            expectedSeq++;
        }
        return expectedSeq > name.firstSeq() && expectedSeq == lastSeq() + 1 && hash == name.lastHash() ? null :
            "does not end with the event that its header names";
    }

    /** Returns the eventSeq of the event whose SBE message header is at the offset. */
    public static long eventSeqOf(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, LITTLE_ENDIAN);
    }

    /** Returns the chain hash that an event carries. */
    public static long hashOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return buffer.getLong(offset + length - EventChain.HASH_LENGTH, LITTLE_ENDIAN);
    }

    private static byte[] digest(final byte[] bytes, final int length)
    {
        try
        {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes, 0, length);
            return digest.digest();
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** The name that the content determines. */
    public EventFileName name()
    {
        return new EventFileName(
            startPosition() / EventStream.TERM_LENGTH, buffer.getLong(FIRST_SEQ_OFFSET, LITTLE_ENDIAN),
            buffer.getLong(FIRST_HASH_OFFSET, LITTLE_ENDIAN), buffer.getLong(LAST_HASH_OFFSET, LITTLE_ENDIAN));
    }

    /** The stream position at which the first event's frame begins. */
    public long startPosition()
    {
        return buffer.getLong(START_POSITION_OFFSET, LITTLE_ENDIAN);
    }

    public long lastSeq()
    {
        return buffer.getLong(FIRST_SEQ_OFFSET, LITTLE_ENDIAN) + buffer.getInt(COUNT_OFFSET, LITTLE_ENDIAN) - 1;
    }

    private void rewind()
    {
        offset = HEADER_LENGTH;
        length = 0;
        position = startPosition();
    }

    /** Moves the cursor to the next event, and returns false if there is none. */
    public boolean next()
    {
        if (offset + length >= end)
        {
            return false;
        }
        offset += length + Integer.BYTES;
        length = buffer.getInt(offset - Integer.BYTES, LITTLE_ENDIAN);
        position = EventStream.positionAfter(position, length);
        return true;
    }

    public DirectBuffer buffer()
    {
        return buffer;
    }

    /** The offset of the current event's SBE message header. */
    public int offset()
    {
        return offset;
    }

    /** The length of the current event. */
    public int length()
    {
        return length;
    }

    /** The stream position after the current event. */
    public long position()
    {
        return position;
    }

    /** The uncompressed file. */
    ByteBuffer bytes()
    {
        buffer.putBytes(end, digest(buffer.byteArray(), end));
        return ByteBuffer.wrap(buffer.byteArray(), 0, buffer.capacity());
    }

    /** The compressed file, unless that is longer. So no file exceeds {@link #MAX_LENGTH}. */
    ByteBuffer compressedBytes()
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ByteBuffer.allocate(COMPRESSED_OFFSET).order(LITTLE_ENDIAN)
            .put(buffer.byteArray(), 0, HEADER_LENGTH).putInt(buffer.capacity())
            .putInt(VERSION_OFFSET, COMPRESSED_VERSION).array());
        new EventCompressor().compress(buffer, HEADER_LENGTH, end, out);
        out.writeBytes(digest(out.toByteArray(), out.size()));
        return out.size() < buffer.capacity() ? ByteBuffer.wrap(out.toByteArray()) : bytes();
    }

    /** Collects the events of one file. */
    public static final class Builder
    {
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MAX_LENGTH]);
        private int end = HEADER_LENGTH;
        private int count;

        /** @param startPosition the stream position at which the first event's frame begins. */
        public Builder(final long startPosition)
        {
            buffer.putBytes(0, MAGIC);
            buffer.putInt(VERSION_OFFSET, VERSION, LITTLE_ENDIAN);
            buffer.putLong(START_POSITION_OFFSET, startPosition, LITTLE_ENDIAN);
        }

        public Builder add(final DirectBuffer event, final int offset, final int length)
        {
            if (0 == count++)
            {
                buffer.putLong(FIRST_SEQ_OFFSET, eventSeqOf(event, offset), LITTLE_ENDIAN);
                buffer.putLong(FIRST_HASH_OFFSET, hashOf(event, offset, length), LITTLE_ENDIAN);
            }
            buffer.putLong(LAST_HASH_OFFSET, hashOf(event, offset, length), LITTLE_ENDIAN);
            buffer.putInt(end, length, LITTLE_ENDIAN);
            buffer.putBytes(end + Integer.BYTES, event, offset, length);
            end += Integer.BYTES + length;
            return this;
        }

        /**
         * @param origin names the source of the events in an error message.
         * @throws DamagedArchiveException if the events are not one unbroken chain.
         */
        public EventFile build(final Object origin) throws DamagedArchiveException
        {
            buffer.putInt(COUNT_OFFSET, count, LITTLE_ENDIAN);
            return new EventFile(buffer.byteArray(), end + DIGEST_LENGTH).verified(origin);
        }
    }
}
