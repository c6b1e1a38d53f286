package io.lockstep.settlement.operations;

import java.util.NavigableSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Declares that answers to records at or after a committed offset may exist. It is stored as that offset's metadata.
 *
 * @param oldestMs timestamp of the oldest such answer.
 * @param newestMs timestamp of the newest.
 * @param nextOffset exclusive end of the records whose answers may be in flight.
 * @param count number of those records.
 */
record AnswerOffsetMetadata(long oldestMs, long newestMs, long nextOffset, int count)
{
    private static final Pattern TEXT = Pattern.compile("answering (\\d{1,18}) (\\d{1,18}) (\\d{1,18}) (\\d{1,9})");

    /** Returns null for other metadata, such as that of a finished batch. */
    static AnswerOffsetMetadata parse(final String metadata)
    {
        final Matcher fields = TEXT.matcher(metadata);
        return !fields.lookingAt() ? null : new AnswerOffsetMetadata(Long.parseLong(fields.group(1)),
            Long.parseLong(fields.group(2)), Long.parseLong(fields.group(3)), Integer.parseInt(fields.group(4)));
    }

    String metadata()
    {
        return "answering " + oldestMs + ' ' + newestMs + ' ' + nextOffset + ' ' + count;
    }

    /** Returns whether every declared answer is in the results topic, so that none can still be in flight. */
    boolean isFulfilledBy(final NavigableSet<Long> answeredOffsets)
    {
        return answeredOffsets.headSet(nextOffset).size() >= count;
    }
}
