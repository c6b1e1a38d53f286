package io.lockstep.net;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Uses the wildcard address, which every machine has and which is not loopback. */
@Timeout(30)
class ReplyPortAllocatorTest
{
    private static final InetSocketAddress ANY = new InetSocketAddress("0.0.0.0", 0);

    private final Map<InetSocketAddress, ReplyPortAllocator> taken = new HashMap<>();
    private ReplyPorts range;

    @BeforeEach
    void findFreeRange()
    {
        do
        {
            final int first = ThreadLocalRandom.current().nextInt(10_000, 19_000);
            range = new ReplyPorts(first, first + 3);
        }
        while (!IntStream.rangeClosed(range.first(), range.last()).allMatch(ReplyPortAllocatorTest::isFree));
    }

    @AfterEach
    void freePorts()
    {
        taken.forEach((address, manager) -> manager.freeManagedPort(address));
    }

    @Test
    void sharesTheRangeWithOtherProcessesUntilItIsExhausted() throws IOException
    {
        final Set<Integer> fixed = Set.of(range.first());
        final ReplyPortAllocator one = new ReplyPortAllocator(range, fixed);
        final ReplyPortAllocator other = new ReplyPortAllocator(range, fixed);
        try (DatagramSocket stranger = new DatagramSocket(range.last()))
        {
            // Neither has bound its port yet, as when both start at the same moment.
            assertEquals(Set.of(range.first() + 1, stranger.getLocalPort() - 1), Set.of(take(one), take(other)));
            assertEquals(
                "reply.ports: all 4 ports of " + range + " are in use on 0.0.0.0; widen the range, in the firewall too",
                assertThrows(BindException.class, () -> take(one)).getMessage());
        }
        assertEquals(range.last(), take(one));
    }

    @Test
    void reusesAFreedPortLast() throws IOException
    {
        final ReplyPortAllocator manager = new ReplyPortAllocator(range, Set.of());
        final InetSocketAddress freed = manager.getManagedPort(null, ANY);
        manager.freeManagedPort(freed);
        for (int i = 1; i < range.count(); i++)
        {
            assertNotEquals(freed.getPort(), take(manager));
        }
        assertEquals(freed.getPort(), take(manager));
    }

    @Test
    void leavesLoopbackAndGivenPortsAlone() throws IOException
    {
        final ReplyPortAllocator manager = new ReplyPortAllocator(range, Set.of());
        final InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        assertEquals(loopback, manager.getManagedPort(null, loopback));
        assertEquals(7, manager.getManagedPort(null, new InetSocketAddress(7)).getPort());
    }

    @Test
    void aDriverSubscribesInTheRangeAndFreesItsPorts(@TempDir final Path dir)
    {
        try (MediaDriver driver = MediaDriver.launch(new UdpSettings(range, 1_376, Set.of())
            .configure(new MediaDriver.Context()).threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(dir.resolve("aeron").toString()));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())))
        {
            final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=0.0.0.0:0", 1);
            while (null == subscription.resolvedEndpoint())
            {
                Thread.yield();
            }
            final int port = Integer.parseInt(subscription.resolvedEndpoint().replaceAll(".*:", ""));
            assertTrue(port >= range.first() && port <= range.last(), port + " in " + range);
        }
        assertTrue(IntStream.rangeClosed(range.first(), range.last()).allMatch(ReplyPortAllocatorTest::isFree));
    }

    private int take(final ReplyPortAllocator manager) throws BindException
    {
        final InetSocketAddress address = manager.getManagedPort(null, ANY);
        taken.put(address, manager);
        return address.getPort();
    }

    private static boolean isFree(final int port)
    {
        try (PortClaim claim = PortClaim.tryClaim(ANY.getAddress(), port))
        {
            return null != claim;
        }
    }
}
