package io.lockstep.benchmarks.load;

import io.lockstep.util.UncheckedIo;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Asks the nodes for a snapshot in turn and leader first, as the command {@code snapshot} does. It never waits. */
final class SnapshotTrigger
{
    private static final String POSITION = "snapshotLogPosition";

    private final List<StatusReader> nodes;
    private final List<Path> files;
    private final long[] positionsBefore;
    private int askedNode = -1;

    /** @param files each node's trigger file; empty to only count the snapshots from now on. */
    SnapshotTrigger(final List<StatusReader> nodes, final List<Path> files)
    {
        this.nodes = nodes;
        this.files = files;
        positionsBefore = nodes.stream().mapToLong((node) -> node.number(POSITION)).toArray();
    }

    /** The nodes whose latest status page shows a new snapshot. */
    int completedCount()
    {
        return nodes.size() - missingNodes().size();
    }

    private List<Integer> missingNodes()
    {
        return IntStream.range(0, nodes.size()).filter((id) -> nodes.get(id).number(POSITION) <= positionsBefore[id])
            .boxed().toList();
    }

    void askNext(final PrintStream progress)
    {
        final List<Integer> missing = missingNodes();
        if (!files.isEmpty() && !missing.isEmpty() && !missing.contains(askedNode))
        {
            askedNode = missing.stream().min(Comparator.comparing((id) -> !nodes.get(id).isLeader())).orElseThrow();
            progress.println("  asking node " + askedNode + " for a snapshot");
            UncheckedIo.get(() -> Files.write(files.get(askedNode), new byte[0]));
        }
    }
}
