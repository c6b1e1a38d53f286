package io.lockstep.gateway.fix;

import io.lockstep.gateway.report.ReportId;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The stored state of one plain session, and the messages that it has sent. Each record has a message and the state
 * after it, and ends with its length, so a Logon reads only the last one. A full file becomes the previous generation.
 * <p>
 * Records are written before their messages leave, but not fsynced. Confined to the session's event loop.
 */
final class SessionJournal implements AutoCloseable
{
    static final String PREVIOUS = "~";
    static final int SEQ_NUM_OFFSET = Integer.BYTES + Byte.BYTES;

    private static final Logger LOGGER = LoggerFactory.getLogger(SessionJournal.class);
    private static final int FIELDS_LENGTH = 5 * Long.BYTES + Byte.BYTES;
    static final int FRAMING_LENGTH = 3 * Integer.BYTES;
    private static final byte[] NO_BODY = {};

    private final Path file;
    private final Path previousFile;
    private final long generationBytes;
    private final Runnable onClose;
    private ByteBuffer unwritten = ByteBuffer.allocate(4_096);
    private FileChannel channel;
    private long sizeBytes;
    private long lastSentSeqNum;
    private long expectedSeqNum = 1;
    private ReportId lastReport = new ReportId(0, 0);

    /** @param type empty for a message that is not resent. */
    record Entry(long seqNum, long expectedSeqNum, ReportId lastReport, long timeUs, String type, byte[] body)
    {
    }

    SessionJournal(final Path file, final long generationBytes, final Runnable onClose) throws IOException
    {
        this.file = file;
        this.previousFile = Path.of(file + PREVIOUS);
        this.generationBytes = generationBytes;
        this.onClose = onClose;
        open();
        final Entry last = recover();
        if (null != last)
        {
            lastSentSeqNum = last.seqNum();
            expectedSeqNum = last.expectedSeqNum();
            lastReport = last.lastReport();
        }
    }

    private void open() throws IOException
    {
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        sizeBytes = channel.size();
    }

    private Entry recover() throws IOException
    {
        final long length = sizeBytes < FRAMING_LENGTH ? 0 : FRAMING_LENGTH + (long)tail(Integer.BYTES).getInt();
        Entry last = length > FRAMING_LENGTH && length <= sizeBytes ? next(tail((int)length)) : null;
        if (null == last)
        {
            // Fall back to a full scan: a crash has torn the last record, or happened just after a new generation
            // began.
            for (final Path generation : List.of(previousFile, file))
            {
                final ByteBuffer bytes = contentOf(generation);
                for (Entry entry = next(bytes); null != entry; entry = next(bytes))
                {
                    last = entry;
                }
                sizeBytes = bytes.position();
            }
            channel.truncate(sizeBytes);
        }
        return last;
    }

    private ByteBuffer tail(final int length) throws IOException
    {
        final ByteBuffer bytes = ByteBuffer.allocate(length);
        channel.read(bytes, sizeBytes - length);
        return bytes.flip();
    }

    private static ByteBuffer contentOf(final Path generation) throws IOException
    {
        return ByteBuffer.wrap(Files.exists(generation) ? Files.readAllBytes(generation) : NO_BODY);
    }

    /** Returns null at the end or at damage, and then leaves the position alone. */
    static Entry next(final ByteBuffer bytes)
    {
        final int start = bytes.position() + Integer.BYTES;
        final int length = bytes.remaining() < FRAMING_LENGTH ? 0 : bytes.getInt(bytes.position());
        if (length < FIELDS_LENGTH || length > bytes.remaining() - FRAMING_LENGTH ||
            bytes.getInt(start + length) != checksumOf(bytes, start, length))
        {
            return null;
        }
        final byte[] type = new byte[bytes.position(start).get()];
        final byte[] body = new byte[length - FIELDS_LENGTH - type.length];
        bytes.get(start + FIELDS_LENGTH, type).get(start + FIELDS_LENGTH + type.length, body);
        final Entry entry = new Entry(bytes.getLong(), bytes.getLong(), new ReportId(bytes.getLong(), bytes.getLong()),
            bytes.getLong(), new String(type, StandardCharsets.US_ASCII), body);
        bytes.position(start + length + 2 * Integer.BYTES);
        return entry;
    }

    private static int checksumOf(final ByteBuffer bytes, final int offset, final int length)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes.slice(offset, length));
        return (int)checksum.getValue();
    }

    /** 0 for a new session. */
    long lastSentSeqNum()
    {
        return lastSentSeqNum;
    }

    long expectedSeqNum()
    {
        return expectedSeqNum;
    }

    void expect(final long seqNum)
    {
        expectedSeqNum = seqNum;
    }

    ReportId lastReport()
    {
        return lastReport;
    }

    /** It is stored with the next message. */
    void lastReport(final ReportId id)
    {
        lastReport = id;
    }

    /** Starts both directions at 1. */
    void reset()
    {
        lastSentSeqNum = 0;
        expectedSeqNum = 1;
        sizeBytes = 0;
        try
        {
            Files.deleteIfExists(previousFile);
            // Start a new file instead of truncating, because an earlier connection's resend may still have the old one
            // mapped.
            channel.close();
            Files.deleteIfExists(file);
            open();
        }
        catch (final IOException ex)
        {
            abandon(ex);
        }
    }

    void onSent(final long seqNum, final long timeUs, final String type, final byte[] body)
    {
        lastSentSeqNum = seqNum;
        final boolean isResent = switch (type)
        {
            case MsgTypes.LOGON, MsgTypes.LOGOUT, MsgTypes.HEARTBEAT, MsgTypes.TEST_REQUEST, MsgTypes.RESEND_REQUEST ->
                false;
            default -> true;
        };
        append(timeUs, isResent ? type : "", isResent ? body : NO_BODY);
    }

    /** Stores the state without a message. */
    void save()
    {
        if (lastSentSeqNum > 0)
        {
            append(0, "", NO_BODY);
            flush();
        }
    }

    private void append(final long timeUs, final String type, final byte[] body)
    {
        final int length = FIELDS_LENGTH + type.length() + body.length;
        if (unwritten.remaining() < FRAMING_LENGTH + length)
        {
            unwritten = ByteBuffer.allocate(2 * (unwritten.capacity() + length)).put(unwritten.flip());
        }
        unwritten.putInt(length).put((byte)type.length()).putLong(lastSentSeqNum).putLong(expectedSeqNum)
            .putLong(lastReport.eventSeq()).putLong(lastReport.orderId()).putLong(timeUs)
            .put(type.getBytes(StandardCharsets.US_ASCII)).put(body);
        unwritten.putInt(checksumOf(unwritten, unwritten.position() - length, length)).putInt(length);
    }

    void flush()
    {
        try
        {
            if (channel.isOpen() && sizeBytes >= generationBytes)
            {
                channel.close();
                Files.move(file, previousFile, StandardCopyOption.ATOMIC_MOVE);
                open();
            }
            for (unwritten.flip(); channel.isOpen() && unwritten.hasRemaining(); )
            {
                sizeBytes += channel.write(unwritten, sizeBytes);
            }
        }
        catch (final IOException ex)
        {
            abandon(ex);
        }
        unwritten.clear();
    }

    /**
     * Gives up the journal after an I/O error, while the connection continues. Stale sequence numbers must not remain
     * on disk, so the next Logon has to reset them.
     */
    private void abandon(final IOException cause)
    {
        CloseHelper.quietClose(channel);
        final boolean isDeleted = previousFile.toFile().delete() | file.toFile().delete();
        LOGGER.warn("cannot store the FIX session {}{}: {}", file, isDeleted ? ", so it is deleted" : "",
            cause.toString());
    }

    /** The messages so far. */
    SentMessageCursor openCursor()
    {
        flush();
        return new SentMessageCursor(List.of(previousFile, file));
    }

    @Override
    public void close()
    {
        save();
        CloseHelper.quietClose(channel);
        onClose.run();
    }
}
