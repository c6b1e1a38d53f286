package io.lockstep.system;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A node that starts without data reports its rebuild, and no node logs an error. */
@Tag("system")
@Tag("slow")
@Timeout(180)
class EmptyDiskTest
{
    private static final int NODES = 3;

    private final Logger logger = (Logger)LoggerFactory.getLogger("io.lockstep");
    private final Level level = logger.getLevel();
    private final List<ILoggingEvent> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>()
    {
        @Override
        protected void append(final ILoggingEvent line)
        {
            lines.add(line);
        }
    };

    @BeforeEach
    void capture()
    {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void release()
    {
        logger.detachAppender(appender);
        logger.setLevel(level);
    }

    @Test
    void shouldReportTheRebuildWithAndWithoutASnapshot() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            rebuild(cluster, (cluster.awaitReady() + 1) % NODES, "replaying the leader's log");
            rebuild(cluster, cluster.awaitReady(), "replaying the leader's log");

            final int leader = cluster.awaitReady();
            Files.createFile(cluster.dataDir(leader).resolve("take-snapshot"));
            for (int i = 0; i < NODES; i++)
            {
                final int node = i;
                Await.until("a snapshot", () -> cluster.node(node).snapshotCount() > 0);
            }
            rebuild(cluster, leader, "copying it from another node");
        }
    }

    private void rebuild(final TestCluster cluster, final int node, final String method)
    {
        cluster.stop(node);
        cluster.wipe(node);
        final long eventSeq = cluster.node(cluster.awaitReady()).status().eventSeq();
        lines.clear();
        cluster.start(node);
        cluster.awaitReady();
        cluster.awaitEvent(eventSeq);
        assertEquals(List.of(), lines.stream().filter((line) -> Level.ERROR == line.getLevel()).toList());
        awaitLine("node " + node + " has no data; " + method);
        awaitLine("node " + node + " is rebuilt");
    }

    private void awaitLine(final String start)
    {
        Await.until(() -> start + " in " + lines,
            () -> lines.stream().anyMatch((line) -> line.getFormattedMessage().startsWith(start)));
    }
}
