package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.SnapshotRequester;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.concurrent.TimeUnit;

/** The {@code snapshot} command: triggers a snapshot on every node and waits for it. */
@Command(
    name = "snapshot",
    sortOptions = false,
    description = "Take a snapshot on each node in turn, and wait for it. A restart then replays only the later log. " +
        "snapshot.mode determines whether trading pauses. On an installed host, only its own node is asked.",
    footer = {"", "Exit codes: 0 every node has a new snapshot, 1 a node is down or timed out, 2 usage error."})
public final class SnapshotCommand extends InstanceCommand
{
    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "60",
        description = "Timeout for all nodes together. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds;

    @Override
    public Integer call()
    {
        final SnapshotRequester nodes = deployment().snapshots();
        final long logPosition = nodes.take(TimeUnit.SECONDS.toMillis(timeoutSeconds));
        out().println(nodes.canAskAll() ? "every node has a new snapshot, the oldest at log position " + logPosition :
            Instance.node(nodes.askable().get(0)) + " has a new snapshot at log position " + logPosition +
            "; with the --dir of cluster init, every node takes one");
        return 0;
    }
}
