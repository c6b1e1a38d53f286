package io.lockstep.settlement.operations;

import java.util.NavigableSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Announces answers to records at or beyond a committed offset. It is the metadata of that offset.
 *
 * @param oldestMs   timestamp of the oldest such answer.
 * @param newestMs   timestamp of the newest.
 * @param nextOffset end of the records whose answers may be in flight, exclusive.
 * @param count      of those records.
 */
record AnswerIntent(long oldestMs, long newestMs, long nextOffset, int count)
{
    private static final Pattern TEXT = Pattern.compile("answering (\\d{1,18}) (\\d{1,18}) (\\d{1,18}) (\\d{1,9})");

    /** Returns null for other metadata, such as the empty one of a finished batch. */
    static AnswerIntent parse(final String metadata)
    {
        final Matcher fields = TEXT.matcher(metadata);
        return !fields.matches() ? null : new AnswerIntent(Long.parseLong(fields.group(1)),
            Long.parseLong(fields.group(2)), Long.parseLong(fields.group(3)), Integer.parseInt(fields.group(4)));
    }

    String metadata()
    {
        return "answering " + oldestMs + ' ' + newestMs + ' ' + nextOffset + ' ' + count;
    }

    /** When every announced answer is in the log, none is in flight. */
    boolean isFulfilledBy(final NavigableSet<Long> answeredOffsets)
    {
        return answeredOffsets.headSet(nextOffset).size() >= count;
    }
}
