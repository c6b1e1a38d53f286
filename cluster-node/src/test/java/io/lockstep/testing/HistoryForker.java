package io.lockstep.testing;

import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Makes a cluster of one node lose its latest commands unannounced, as the election of a lagging node would. */
public final class HistoryForker
{
    private final TestCluster cluster;
    private final Path copy;

    /** Restarts the node, and keeps a copy of its data at {@code copy}. */
    public HistoryForker(final TestCluster cluster, final Path copy)
    {
        this.cluster = cluster;
        this.copy = copy;
        cluster.stop(0);
        assertEquals(0, assertDoesNotThrow(() -> new ProcessBuilder(
            "cp", "-a", cluster.dataDir(0).toString(), copy.toString()).inheritIO().start().waitFor()));
        start();
    }

    /** Restarts the node on its other history. A second call brings the first one back. */
    public void swap()
    {
        cluster.stop(0);
        final Path between = copy.resolveSibling(copy.getFileName() + ".swap");
        assertDoesNotThrow(() ->
        {
            Files.move(cluster.dataDir(0), between);
            Files.move(copy, cluster.dataDir(0));
            Files.move(between, copy);
        });
        start();
    }

    private void start()
    {
        cluster.start(0);
        cluster.awaitReady();
    }
}
