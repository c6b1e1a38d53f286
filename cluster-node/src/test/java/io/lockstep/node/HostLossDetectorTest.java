package io.lockstep.node;

import io.lockstep.aeronpatch.ConsensusInternals.Leader;
import io.lockstep.testing.Await;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The leader's status port is a socket that never accepts, like that of a paused process. Linux drops further SYNs once
 * its backlog is full, which stands in for a lost host.
 */
@Timeout(60)
@EnabledOnOs(OS.LINUX)
class HostLossDetectorTest
{
    private static final int HTTP_OFFSET = 6;
    private static final int BACKLOG = 4;
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(40);

    private final List<AutoCloseable> sockets = new ArrayList<>();
    private final List<Leader> lost = new CopyOnWriteArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();
    private volatile long nowNs = 1;
    private volatile long heartbeatNs = 1;
    private volatile boolean isHeardAtEachRead;
    private ServerSocket port;
    private HostLossDetector detector;

    @BeforeEach
    void listen() throws IOException
    {
        port = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        sockets.add(port);
        detector = new HostLossDetector(
            List.of(new NodeConfiguration.Member("127.0.0.1", port.getLocalPort() - HTTP_OFFSET)),
            TIMEOUT_NS, this::leader, () -> nowNs, lost::add);
    }

    @AfterEach
    void close()
    {
        detector.close();
        CloseHelper.quietCloseAll(sockets);
    }

    @Test
    void shouldReportASilentLeaderOnceIfItsHostDoesNotAnswer() throws IOException
    {
        follow();
        dropSyns();
        assertVerdicts(0);
        nowNs += TIMEOUT_NS;
        assertVerdicts(1);
    }

    @Test
    void shouldSpareAPausedLeaderForLongerThanItsBacklogLasts()
    {
        follow();
        nowNs += TIMEOUT_NS;
        assertVerdicts(0);
    }

    @Test
    void shouldSpareALeaderThatIsHeardDuringTheProbe() throws IOException
    {
        follow();
        dropSyns();
        isHeardAtEachRead = true;
        nowNs += TIMEOUT_NS;
        assertVerdicts(0);
    }

    @Test
    void shouldSpareALeaderWhoseStatusPortIsBehindAFirewall() throws IOException
    {
        dropSyns();
        follow();
        nowNs += TIMEOUT_NS;
        assertVerdicts(0);
    }

    private Leader leader()
    {
        final int count = reads.incrementAndGet();
        if (isHeardAtEachRead)
        {
            heartbeatNs = count;
        }
        return new Leader(0, 7, heartbeatNs);
    }

    private void follow()
    {
        detector.start();
        awaitReads(2);
    }

    private void dropSyns() throws IOException
    {
        for (int i = 0; i < 2 * BACKLOG; i++)
        {
            final SocketChannel channel = SocketChannel.open();
            sockets.add(channel);
            channel.configureBlocking(false);
            channel.connect(port.getLocalSocketAddress());
        }
    }

    private void assertVerdicts(final int count)
    {
        awaitReads(3 * BACKLOG);
        assertEquals(count, lost.size());
    }

    private void awaitReads(final int count)
    {
        final int end = reads.get() + count;
        Await.until("the detector has run", () -> reads.get() >= end);
    }
}
