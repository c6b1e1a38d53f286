package io.lockstep.deploy.command.run;

import io.lockstep.deploy.hosts.ClusterDeployment;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.util.Threads;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Prints the systemd journals of a cluster's processes. */
record JournalPrinter(ClusterDeployment cluster, int lineCount, boolean isFollowing, PrintWriter out)
{
    /** Returns whether every journal was read. One that cannot be read does not keep the others from being printed. */
    boolean print(final List<ClusterProcess> processes)
    {
        final List<CompletableFuture<Boolean>> results = new ArrayList<>();
        for (final ClusterProcess process : processes)
        {
            final String prefix = 1 == processes.size() ? "" : LogsCommand.prefix(process.name());
            results.add(isFollowing ? CompletableFuture.supplyAsync(() -> print(process, prefix),
                (task) -> Threads.daemon("logs-" + process.name(), task).start()) :
                CompletableFuture.completedFuture(print(process, prefix)));
        }
        return !results.stream().map(CompletableFuture::join).toList().contains(false);
    }

    private boolean print(final ClusterProcess process, final String prefix)
    {
        final List<String> command = new ArrayList<>(List.of(
            "journalctl", "--no-pager", "-o", "cat", "-n", Integer.toString(lineCount), "-u", process.role().unit()));
        if (isFollowing)
        {
            command.add("-f");
        }
        try
        {
            final Process journal = new ProcessBuilder(cluster.onHostOf(process, command))
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            journal.getOutputStream().close();
            try (BufferedReader lines = journal.inputReader(StandardCharsets.UTF_8))
            {
                return 0 == AbortShutdownHook.during(journal::destroy, () ->
                {
                    lines.lines().forEach((line) -> out.println(prefix + line));
                    return journal.onExit().join().exitValue();
                });
            }
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot read the log of " + process.name() + ": " + ex.getMessage(), ex);
        }
    }
}
