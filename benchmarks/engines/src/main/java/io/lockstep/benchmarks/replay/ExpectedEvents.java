package io.lockstep.benchmarks.replay;

import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Compares the records of an {@code expected-events.bin} with the actual events, in order, and keeps the first
 * difference.
 */
final class ExpectedEvents
{
    static final String FILE_NAME = "expected-events.bin";

    private static final int RECORD_LENGTH = 80;
    private static final int RESULT_CODE = 4;
    private static final String[] FIELDS =
        {"seq", "takerOrderId", "takerUid", "makerOrderId", "makerUid", "price", "size", "bidderHoldPrice"};

    private final Path file;
    private final ByteBuffer buffer;
    private final int count;
    private int record;
    private String firstDifference;

    /**
     * Wraps the little-endian content of a file. The path is for error messages.
     *
     * @throws BadInputException if the last record is truncated.
     */
    ExpectedEvents(final Path file, final ByteBuffer buffer)
    {
        this.file = file;
        this.buffer = buffer;
        count = buffer.limit() / RECORD_LENGTH;
        if (0 != buffer.limit() % RECORD_LENGTH)
        {
            throw BadInputException.of(
                file, "record " + count, "length", "records have " + RECORD_LENGTH + " bytes",
                buffer.limit() % RECORD_LENGTH);
        }
    }

    void onEvent(final int kind, final int flags, final long... fields)
    {
        if (isNext(kind, fields[0]))
        {
            final int at = record * RECORD_LENGTH;
            compare("flags", buffer.get(at + 1), flags);
            for (int field = 0; field < fields.length; field++)
            {
                compare(FIELDS[field], buffer.getLong(at + 8 + 8 * field), fields[field]);
            }
            record++;
        }
    }

    void onNonSuccess(final long seq, final int resultCode)
    {
        if (isNext(StreamDigests.NON_SUCCESS, seq))
        {
            final int at = record * RECORD_LENGTH;
            compare(FIELDS[0], buffer.getLong(at + 8), seq);
            compare("result code", buffer.getInt(at + RESULT_CODE), resultCode);
            record++;
        }
    }

    private boolean isNext(final int kind, final long seq)
    {
        if (null == firstDifference)
        {
            if (record == count)
            {
                firstDifference = file + ": ends after " + count + " records, but command " + seq + " has another";
            }
            else
            {
                compare("kind of command " + seq, buffer.get(record * RECORD_LENGTH), kind);
            }
        }
        return null == firstDifference;
    }

    private void compare(final String field, final long expected, final long actual)
    {
        if (null == firstDifference && expected != actual)
        {
            firstDifference = file + ": record " + record + ": " + field + ": expected " + expected + ", is " + actual;
        }
    }

    /** Returns a description of the first difference, or null. Call it after the last event. */
    String firstDifference()
    {
        return null == firstDifference && record < count ?
            file + ": record " + record + ": expected, but nothing more happened" : firstDifference;
    }
}
