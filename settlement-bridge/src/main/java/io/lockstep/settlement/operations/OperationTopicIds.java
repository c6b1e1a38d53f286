package io.lockstep.settlement.operations;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ids of balance.operations and of its results. They end the metadata of each committed offset, because an offset
 * means nothing in a topic that was deleted and created again.
 */
record OperationTopicIds(String operations, String results)
{
    private static final Pattern TEXT = Pattern.compile(" ?topics (\\S+) (\\S+)$");

    /** Returns null for an offset of an earlier release, or one that an operator has set. */
    static OperationTopicIds parse(final String metadata)
    {
        final Matcher fields = TEXT.matcher(metadata);
        return fields.find() ? new OperationTopicIds(fields.group(1), fields.group(2)) : null;
    }

    /** Returns the metadata with these ids in place of any others. */
    String appendTo(final String metadata)
    {
        return (TEXT.matcher(metadata).replaceFirst("") + " topics " + operations + ' ' + results).strip();
    }
}
