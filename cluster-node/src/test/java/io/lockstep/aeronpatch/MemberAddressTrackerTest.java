package io.lockstep.aeronpatch;

import io.lockstep.net.AsyncNameResolver;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("system")
class MemberAddressTrackerTest
{
    private static final String MEMBER = "node.test";

    private final AtomicInteger lookupCount = new AtomicInteger();
    private final CompletableFuture<InetAddress> firstAnswer = new CompletableFuture<>();
    private final CompletableFuture<InetAddress> laterAnswer = new CompletableFuture<>();
    private final MemberAddressTracker tracker = new MemberAddressTracker(List.of(MEMBER),
        new AsyncNameResolver((name) -> (0 == lookupCount.getAndIncrement() ? firstAnswer : laterAnswer).join()));

    @AfterEach
    void endLookups()
    {
        firstAnswer.complete(null);
        laterAnswer.complete(null);
    }

    @Test
    void shouldGiveTheLastKnownAddressUntilASlowLookupEnds() throws UnknownHostException
    {
        final InetAddress oldAddress = InetAddress.getByName("127.0.0.2");
        final InetAddress newAddress = InetAddress.getByName("127.0.0.3");
        firstAnswer.complete(oldAddress);
        assertEquals(oldAddress, resolve(MEMBER));

        assertEquals(oldAddress, resolve(MEMBER));
        assertEquals(oldAddress, resolve(MEMBER));
        Await.until("the slow lookup has begun", () -> lookupCount.get() > 1);
        assertEquals(2, lookupCount.get());

        laterAnswer.complete(newAddress);
        Await.until("the member has moved", () -> newAddress.equals(resolve(MEMBER)));
        assertTrue(tracker.isMember(new InetSocketAddress(newAddress, 1)));
        assertFalse(tracker.isMember(new InetSocketAddress(oldAddress, 1)));
    }

    @Test
    void shouldNotWaitAgainForAMemberThatWasUnknown()
    {
        firstAnswer.complete(null);
        assertNull(resolve(MEMBER));

        assertNull(resolve(MEMBER));
    }

    @Test
    void shouldGiveUpOnASlowOtherHostUntilItsLookupEnds()
    {
        assertNull(resolve("firm.test"));
        assertNull(resolve("firm.test"));
        assertEquals(1, lookupCount.get());

        firstAnswer.complete(InetAddress.getLoopbackAddress());
        laterAnswer.complete(InetAddress.getLoopbackAddress());
        Await.until("the name is known", () -> InetAddress.getLoopbackAddress().equals(resolve("firm.test")));
    }

    @Test
    void shouldLookUpACachedOtherHostOnlyWhenItIsUnreachable() throws UnknownHostException
    {
        final InetAddress oldAddress = InetAddress.getByName("127.0.0.2");
        final InetAddress newAddress = InetAddress.getByName("127.0.0.3");
        firstAnswer.complete(oldAddress);
        assertEquals(oldAddress, resolve("firm.test"));
        assertEquals(oldAddress, resolve("firm.test"));
        assertEquals(1, lookupCount.get());

        assertEquals(oldAddress, tracker.resolve("firm.test", "endpoint", true));
        laterAnswer.complete(newAddress);

        Await.until("the client has moved", () -> newAddress.equals(resolve("firm.test")));
    }

    /** Even the short timeout for each request would exceed the timeout of this test. */
    @Test
    void shouldNeitherWaitTwiceForOneLookupNorForAReResolution()
    {
        for (int i = 0; i < 2_000; i++)
        {
            assertNull(resolve("firm.test"));
            assertNull(tracker.resolve("gone.test", "endpoint", true));
        }
    }

    /** A full wait for each name would exceed the timeout of this test. */
    @Test
    void shouldShareOneBudgetBetweenOtherHosts()
    {
        for (int i = 0; i < 20; i++)
        {
            assertNull(resolve("firm" + i + ".test"));
        }
    }

    @Test
    void shouldRejectAMarkedNameWithoutALookup()
    {
        assertNull(resolve("firm.test.invalid"));
        assertEquals(0, lookupCount.get());
    }

    private InetAddress resolve(final String name)
    {
        return tracker.resolve(name, "endpoint", false);
    }
}
