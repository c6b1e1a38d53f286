package io.lockstep.gateway.model;

import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A part of the read model as bytes. The same code writes and reads a value, so the two cannot differ: each method
 * takes what the model has and gives back what it shall have. While it writes, that is the same; while it reads, the
 * argument counts for nothing. Mutable; one thread.
 */
public final class ModelImage
{
    /** To be raised with every change of what is written. Images of older formats are read, of newer ones not. */
    static final int FORMAT = 6;

    private final boolean isReading;
    private final ExpandableArrayBuffer written;
    private final UnsafeBuffer read;
    private int format = FORMAT;
    private int position;
    private MissingHistory lastMissing;

    private ModelImage(final boolean isReading, final ExpandableArrayBuffer written, final UnsafeBuffer read)
    {
        this.isReading = isReading;
        this.written = written;
        this.read = read;
    }

    /**
     * An image to write to.
     *
     * @return it, empty.
     */
    public static ModelImage empty()
    {
        return new ModelImage(false, new ExpandableArrayBuffer(), null);
    }

    /**
     * An image to read.
     *
     * @param bytes that were written.
     * @return it, at its beginning.
     */
    public static ModelImage of(final byte[] bytes)
    {
        return new ModelImage(true, null, new UnsafeBuffer(bytes));
    }

    /** Begin to write again. */
    public void clear()
    {
        position = 0;
    }

    /**
     * What was written.
     *
     * @return an array that may be longer than {@link #length()}.
     */
    public byte[] array()
    {
        return written.byteArray();
    }

    /**
     * How much was written, or read.
     *
     * @return bytes.
     */
    public int length()
    {
        return position;
    }

    void format(final int format)
    {
        this.format = format;
    }

    int format()
    {
        return format;
    }

    /** Whether it has what was added with a format. */
    boolean isSince(final int added)
    {
        return format >= added;
    }

    boolean isReading()
    {
        return isReading;
    }

    /** After a start from a snapshot all accounts lack the same history, and share one object for it. */
    MissingHistory shared(final MissingHistory missing)
    {
        if (!missing.equals(lastMissing))
        {
            lastMissing = missing;
        }
        return lastMissing;
    }

    /** Appends the bytes that were written to another image. */
    void append(final ModelImage other)
    {
        written.putBytes(position, other.array(), 0, other.length());
        position += other.length();
    }

    boolean hasMore()
    {
        return position < read.capacity();
    }

    long value(final long value)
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

    int value(final int value)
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

    short code(final short value)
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

    boolean value(final boolean value)
    {
        return 0 != code((short)(value ? 1 : 0));
    }

    /** Text of ASCII letters, as all ids and names of the protocol are. */
    String text(final String text)
    {
        final int length = value(text.length());
        final int at = position;
        position += length;
        if (isReading)
        {
            return read.getStringWithoutLengthAscii(at, length);
        }
        written.putStringWithoutLengthAscii(at, text);
        return text;
    }

    /**
     * A collection whose items are written or made by a function.
     *
     * @param items   to write, or to add to what is read.
     * @param nothing handed to the function in place of an item while it reads.
     * @param item    writes an item and gives it back, or makes one.
     */
    <T> void each(final Collection<T> items, final T nothing, final UnaryOperator<T> item)
    {
        final int count = value(items.size());
        if (isReading)
        {
            final List<T> found = new ArrayList<>();
            for (int i = 0; i < count; i++)
            {
                found.add(item.apply(nothing));
            }
            items.addAll(found);
        }
        else
        {
            items.forEach(item::apply);
        }
    }
}
