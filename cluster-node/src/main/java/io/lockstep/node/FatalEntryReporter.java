package io.lockstep.node;

import io.lockstep.restore.DurableFiles;
import io.lockstep.service.FatalEntryException;
import org.agrona.ErrorHandler;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Writes what a bug report needs of a log entry that has stopped the node, and names the way out. */
record FatalEntryReporter(Path dataDir, ErrorHandler next) implements ErrorHandler
{
    @Override
    public void onError(final Throwable error)
    {
        next.onError(error);
        if (error instanceof FatalEntryException fatal)
        {
            final Path file = dataDir.resolve("fatal-" + fatal.point().position() + ".txt");
            final String advice = "If all nodes stop there, run: lockstep restore " + dataDir.toAbsolutePath() +
                " --before " + fatal.point();
            NodeLog.LOG.error("stopped at log position {}; the report is {}. {}", fatal.point(), file, advice);
            try
            {
                // The first report is of the live command, and later ones are of its replays.
                if (!Files.exists(file))
                {
                    DurableFiles.write(file, advice + "\n\n" + report(fatal));
                }
            }
            catch (final UncheckedIOException ex)
            {
                NodeLog.LOG.error("cannot write {}: {}", file, ex.toString());
            }
        }
    }

    private static String report(final FatalEntryException fatal)
    {
        final StringWriter trace = new StringWriter();
        fatal.getCause().printStackTrace(new PrintWriter(trace));
        return String.join("\n", "time: " + Instant.now(), "log position: " + fatal.point(), fatal.details(),
            "software: " + FatalEntryReporter.class.getProtectionDomain().getCodeSource().getLocation(),
            "java: " + Runtime.version() + " on " + System.getProperty("os.arch"), "", trace.toString());
    }
}
