package io.lockstep.restore;

import io.lockstep.settings.SettingsException;

/**
 * Names one command of the Raft log, as {@code POSITION:TERM:INDEX}.
 *
 * @param position the log position after the command's entry.
 * @param termId tells the entry from an uncommitted one at the same position; {@link #UNSTATED} if only the position is
 *     known.
 * @param index the number of commands before it in its batch.
 */
public record LogPoint(long position, long termId, int index)
{
    public static final long UNSTATED = -1;

    /** @throws SettingsException if the text has another form. */
    public static LogPoint parse(final String text)
    {
        if (!text.matches("\\d{1,18}(:\\d{1,18}:\\d{1,3})?"))
        {
            throw new SettingsException("--before: must be POSITION or POSITION:TERM:INDEX, not " + text);
        }
        final String[] parts = (text + ":" + UNSTATED + ":0").split(":");
        return new LogPoint(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Integer.parseInt(parts[2]));
    }

    @Override
    public String toString()
    {
        return position + (UNSTATED == termId ? "" : ":" + termId + ":" + index);
    }
}
