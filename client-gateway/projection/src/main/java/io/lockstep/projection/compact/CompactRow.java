package io.lockstep.projection.compact;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A row of a {@link CompactTable}. The checksum includes the key, so a row under a wrong key is damaged too. See
 * docs/reference/compact-layout.md. The array must not be changed.
 */
public record CompactRow(CompactKey key, byte[] data)
{
    private static final byte VERSION = 1;
    private static final int EVENT_SEQ = 1;
    private static final int TIME = EVENT_SEQ + Long.BYTES;
    private static final int BODY = TIME + Long.BYTES;

    static CompactRow of(
        final CompactKey key, final long eventSeq, final long timeNs, final byte[] body, final int bodyLength)
    {
        final ByteBuffer data = ByteBuffer.allocate(BODY + bodyLength + Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        data.put(VERSION).putLong(eventSeq).putLong(timeNs).put(body, 0, bodyLength);
        return new CompactRow(key, data.putInt(checksum(key, data.array())).array());
    }

    /** Copies a stored row, and throws {@link DamagedRowException} unless it is intact. The blob may be null. */
    public static CompactRow read(final CompactKey key, final ByteBuffer blob)
    {
        final byte[] data = new byte[null == blob ? 0 : blob.remaining()];
        if (data.length < BODY + Integer.BYTES)
        {
            throw new DamagedRowException(key + " is truncated");
        }
        blob.duplicate().get(data);
        final CompactRow row = new CompactRow(key, data);
        if (row.checksum() != checksum(key, data))
        {
            throw new DamagedRowException(key + " fails its checksum");
        }
        if (VERSION != data[0])
        {
            throw new DamagedRowException(key + " has format " + data[0] + ", which needs a later release");
        }
        return row;
    }

    private static int checksum(final CompactKey key, final byte[] data)
    {
        final ByteBuffer values = ByteBuffer.allocate(key.values().length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (final long value : key.values())
        {
            values.putLong(value);
        }
        final CRC32C crc = new CRC32C();
        crc.update(values.array());
        crc.update(data, 0, data.length - Integer.BYTES);
        return (int)crc.getValue();
    }

    private ByteBuffer buffer()
    {
        return ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
    }

    public int checksum()
    {
        return buffer().getInt(data.length - Integer.BYTES);
    }

    /** The event that caused this version of the row: a block's last, or the one that filled or closed a page. */
    public long eventSeq()
    {
        return buffer().getLong(EVENT_SEQ);
    }

    /** As {@link #eventSeq()}, for a blob that this process has built. */
    public static long eventSeqOf(final ByteBuffer blob)
    {
        return blob.slice().order(ByteOrder.LITTLE_ENDIAN).getLong(EVENT_SEQ);
    }

    /** The time of a block's first event, and of the last event that any other row covers. */
    public long timeNs()
    {
        return buffer().getLong(TIME);
    }

    /** For a block, the first event of the window that contains the block's first event. */
    public long windowSeq()
    {
        return body().getLong();
    }

    /** The SBE messages of a block or a page, in order. */
    public List<byte[]> events()
    {
        return EventPacker.unpack(
            data, CompactTable.EVENT_BLOCKS == key.table() ? BODY + Long.BYTES : BODY, data.length - Integer.BYTES);
    }

    ByteBuffer body()
    {
        return buffer().position(BODY).limit(data.length - Integer.BYTES);
    }
}
