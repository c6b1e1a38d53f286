package io.lockstep.deploy.restore;

import io.lockstep.client.HistoryMark;

/** Classifies the entries of a bridge's journal directory. */
public final class JournalFiles
{
    private JournalFiles()
    {
    }

    public static boolean isGeneration(final String name)
    {
        return name.startsWith("generation-");
    }

    /** Whether a restore sets the entry aside, because it belongs to the history that the restore abandons. */
    public static boolean isOfHistory(final String name)
    {
        return isGeneration(name) || HistoryMark.BRIDGE_FILE.equals(name) || "kafka-topics.properties".equals(name);
    }
}
