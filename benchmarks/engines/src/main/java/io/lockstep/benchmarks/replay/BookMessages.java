package io.lockstep.benchmarks.replay;

import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A validated file of messages to a single order book, in the format of a public matching engine benchmark: a 16-byte
 * header, then 40-byte records, little-endian.
 */
final class BookMessages
{
    static final long MAGIC = 0x4D4542575F303031L;

    static final int NEW = 0;
    static final int CANCEL = 1;
    static final int MODIFY = 2;

    private static final int HEADER_LENGTH = 16;
    private static final int RECORD_LENGTH = 40;

    private final Path file;
    private final ByteBuffer buffer;
    private final int count;

    /**
     * Validates the little-endian content of a file. The path is for error messages.
     *
     * @throws BadInputException if the content violates the format.
     */
    BookMessages(final Path file, final ByteBuffer buffer)
    {
        this.file = file;
        this.buffer = buffer;
        if (buffer.limit() < HEADER_LENGTH)
        {
            throw BadInputException.of(
                file, "header", "length", "the header has " + HEADER_LENGTH + " bytes", buffer.limit());
        }
        if (1 != buffer.getInt(8))
        {
            throw BadInputException.of(file, "header", "version", "must be 1", buffer.getInt(8));
        }
        final long expectedLength = HEADER_LENGTH + (buffer.getInt(12) & 0xFFFF_FFFFL) * RECORD_LENGTH;
        if (buffer.limit() != expectedLength)
        {
            throw BadInputException.of(file, "whole file", "length",
                "the count in the header makes it " + expectedLength + " bytes", buffer.limit());
        }
        count = buffer.getInt(12);
        for (int message = 0; message < count; message++)
        {
            check(message);
        }
    }

    private void check(final int message)
    {
        requireAtMost(message, "type", type(message), MODIFY);
        requireAtMost(message, "side", side(message), 1);
        requireAtMost(message, "ioc", buffer.get(at(message) + 2) & 0xFF, 1);
        if (CANCEL != type(message))
        {
            if (0 == quantity(message))
            {
                throw bad(message, "qty", "must be at least 1", 0);
            }
            if (price(message) < 1)
            {
                throw bad(message, "price", "must be at least 1", price(message));
            }
        }
    }

    private void requireAtMost(final int message, final String field, final int value, final int highest)
    {
        if (value > highest)
        {
            throw bad(message, field, "must be 0 to " + highest, value);
        }
    }

    /** Returns the exception for an invalid field of a record. */
    BadInputException bad(final int message, final String field, final String rule, final Object found)
    {
        return BadInputException.of(file, "record " + message, field, rule, found);
    }

    int count()
    {
        return count;
    }

    private int at(final int message)
    {
        return HEADER_LENGTH + message * RECORD_LENGTH;
    }

    int type(final int message)
    {
        return buffer.get(at(message)) & 0xFF;
    }

    /** Returns 0 for buy, 1 for sell; undefined in a cancel. */
    int side(final int message)
    {
        return buffer.get(at(message) + 1) & 0xFF;
    }

    boolean isIoc(final int message)
    {
        return 1 == buffer.get(at(message) + 2);
    }

    long quantity(final int message)
    {
        return buffer.getInt(at(message) + 4) & 0xFFFF_FFFFL;
    }

    /** Unsigned. */
    long seq(final int message)
    {
        return buffer.getLong(at(message) + 8);
    }

    /** Unsigned. */
    long orderId(final int message)
    {
        return buffer.getLong(at(message) + 16);
    }

    long price(final int message)
    {
        return buffer.getLong(at(message) + 24);
    }
}
