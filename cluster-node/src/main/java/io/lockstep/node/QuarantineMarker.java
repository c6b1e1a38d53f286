package io.lockstep.node;

import io.lockstep.restore.NodeDataCopier;
import io.lockstep.settings.SettingsException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Quarantines a diverged node with a marker file in its data directory. Otherwise a service manager would keep
 * restarting the node, and it could become leader.
 */
final class QuarantineMarker
{
    private static final String FILE = NodeDataCopier.DIVERGED_MARK;

    private QuarantineMarker()
    {
    }

    static void begin(final Path dataDir)
    {
        try
        {
            Files.writeString(dataDir.resolve(FILE), "");
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.error("cannot write the quarantine marker; do not restart this node with this data.dir", ex);
        }
    }

    /** @throws SettingsException if the data directory is quarantined. */
    static void check(final Path dataDir)
    {
        if (Files.exists(dataDir.resolve(FILE)))
        {
            throw new SettingsException("data.dir: this node's events diverged from the majority. Keep " +
                dataDir + " for analysis, and restart the node with an empty directory");
        }
    }
}
