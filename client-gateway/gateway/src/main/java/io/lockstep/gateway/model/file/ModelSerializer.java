package io.lockstep.gateway.model.file;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A buffer that serializes or deserializes one part of the read model. Each class has a single {@code image} method for
 * both directions, so its encoder and decoder cannot diverge. When writing, each accessor stores its argument and
 * returns it. When reading, it ignores the argument and returns the stored value. Not thread-safe.
 */
public final class ModelSerializer
{
    /**
     * The format version; increment it with every layout change. Older versions are readable, newer ones are rejected.
     */
    public static final int FORMAT = 12;
    /** The first format with epochs, the payout fence and rules for transfers. */
    public static final int SINCE_SITES = 12;

    private final boolean isReading;
    private final ExpandableArrayBuffer written;
    private final UnsafeBuffer read;
    private int format = FORMAT;
    private int position;
    private Object lastShared;

    private ModelSerializer(final boolean isReading, final ExpandableArrayBuffer written, final UnsafeBuffer read)
    {
        this.isReading = isReading;
        this.written = written;
        this.read = read;
    }

    /** Returns an empty image for writing. */
    public static ModelSerializer empty()
    {
        return new ModelSerializer(false, new ExpandableArrayBuffer(), null);
    }

    /** Returns an image that reads the given bytes. */
    public static ModelSerializer of(final byte[] bytes)
    {
        return new ModelSerializer(true, null, new UnsafeBuffer(bytes));
    }

    /** Returns an image that reads a range of the given bytes. */
    public static ModelSerializer of(final byte[] bytes, final int offset, final int length)
    {
        return new ModelSerializer(true, null, new UnsafeBuffer(bytes, offset, length));
    }

    public void clear()
    {
        position = 0;
    }

    /** The backing array of a written image; only the first {@link #length()} bytes are valid. */
    public byte[] array()
    {
        return written.byteArray();
    }

    /** Bytes written or read so far. */
    public int length()
    {
        return position;
    }

    public void format(final int format)
    {
        this.format = format;
    }

    public int format()
    {
        return format;
    }

    /** Whether the image has the fields that were added in the given format version. */
    public boolean isSince(final int added)
    {
        return format >= added;
    }

    public boolean isReading()
    {
        return isReading;
    }

    /**
     * Returns the previous instance if it is equal, to save heap: after a start from a node snapshot, all accounts have
     * the same history gap.
     */
    public <T> T shared(final Class<T> type, final T value)
    {
        if (!value.equals(lastShared))
        {
            lastShared = value;
        }
        return type.cast(lastShared);
    }

    /** Appends the contents of another image to this one. */
    public void append(final ModelSerializer other)
    {
        written.putBytes(position, other.array(), 0, other.length());
        position += other.length();
    }

    /** Appends bytes that another image has written. */
    public void append(final DirectBuffer source, final int offset, final int length)
    {
        written.putBytes(position, source, offset, length);
        position += length;
    }

    /** Copies what {@link #bytes} has written from an image that is being read. */
    public void copyBytes(final ModelSerializer source)
    {
        final int length = value(source.value(0));
        written.putBytes(position, source.read, source.position, length);
        position += length;
        source.position += length;
    }

    /** Returns an image that reads what this one has written, without a copy. */
    public ModelSerializer reader()
    {
        return of(array(), 0, position);
    }

    public boolean hasMore()
    {
        return position < read.capacity();
    }

    public long value(final long value)
    {
        final int at = position;
        position += Long.BYTES;
        if (isReading)
        {
            return read.getLong(at);
        }
        written.putLong(at, value);
        return value;
    }

    public int value(final int value)
    {
        final int at = position;
        position += Integer.BYTES;
        if (isReading)
        {
            return read.getInt(at);
        }
        written.putInt(at, value);
        return value;
    }

    public short code(final short value)
    {
        final int at = position;
        position += Short.BYTES;
        if (isReading)
        {
            return read.getShort(at);
        }
        written.putShort(at, value);
        return value;
    }

    public boolean value(final boolean value)
    {
        return 0 != code((short)(value ? 1 : 0));
    }

    /** ASCII only, like all ids and names in the protocol. */
    public String text(final String text)
    {
        final int length = value(text.length());
        final int at = position;
        position += length;
        if (isReading)
        {
            return read.getStringWithoutLengthAscii(at, length);
        }
        if (0 != length)
        {
            written.putStringWithoutLengthAscii(at, text);
        }
        return text;
    }

    public byte[] bytes(final byte[] bytes)
    {
        final int length = value(bytes.length);
        final int at = position;
        position += length;
        if (isReading)
        {
            final byte[] found = new byte[length];
            read.getBytes(at, found);
            return found;
        }
        written.putBytes(at, bytes);
        return bytes;
    }

    /**
     * Writes a collection, or reads items and adds them to it.
     *
     * @param placeholder the placeholder passed to {@code item} when reading.
     * @param item writes an item and returns it, or reads one.
     */
    public <T> void each(final Collection<T> items, final T placeholder, final UnaryOperator<T> item)
    {
        final int count = value(items.size());
        if (isReading)
        {
            final List<T> found = new ArrayList<>();
            for (int i = 0; i < count; i++)
            {
                found.add(item.apply(placeholder));
            }
            items.addAll(found);
        }
        else
        {
            items.forEach(item::apply);
        }
    }
}
