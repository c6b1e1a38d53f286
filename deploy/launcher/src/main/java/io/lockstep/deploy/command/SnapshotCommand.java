package io.lockstep.deploy.command;

import io.lockstep.deploy.parts.ClusterSnapshot;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code snapshot} command: triggers a snapshot on every node and waits for it. */
@Command(
    name = "snapshot",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Have one node after the other take a snapshot now, and wait for it. The next start replays " +
        "only what came after it. What happens to trading meanwhile is up to snapshot.mode.",
    footer = {"", "Exit codes: 0 every node has it, 1 a node does not run or did not get it in time, 2 wrong usage."})
public final class SnapshotCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "60",
        description = "How long to wait for it. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds;

    SnapshotCommand()
    {
    }

    @Override
    public Integer call()
    {
        final long logPosition =
            new ClusterSnapshot(instanceOption.instance()).take(TimeUnit.SECONDS.toMillis(timeoutSeconds));
        spec.commandLine().getOut().println("every node has a new snapshot, the oldest at log position " + logPosition);
        return 0;
    }
}
