package io.lockstep.net;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.lockstep.net.ClientAddressCache.MAX_AGE_NS;
import static io.lockstep.net.ClientAddressCache.MAX_LOOKUPS;
import static io.lockstep.net.ClientAddressCache.MAX_LOOKUPS_PER_SENDER;
import static io.lockstep.net.ClientAddressCache.MAX_NAMES;
import static io.lockstep.net.ClientAddressCache.MAX_NAMES_PER_SENDER;
import static io.lockstep.net.ClientAddressCache.MAX_PREFETCHES_PER_CALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

@Timeout(60)
class ClientAddressCacheTest
{
    private static final String FIRM = "firm.test";
    private static final String SENDER = "10.0.0.1";
    private static final String OTHER_SENDER = "10.0.0.2";
    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

    private final AtomicLong nowNs = new AtomicLong();
    private volatile CompletableFuture<InetAddress> answer = CompletableFuture.completedFuture(ADDRESS);
    private final ClientAddressCache cache =
        new ClientAddressCache(new AsyncNameResolver((name) -> answer.join()), nowNs::get);

    @AfterEach
    void endLookups()
    {
        answer.complete(null);
    }

    @Test
    void shouldFollowTheNameOfASession() throws UnknownHostException
    {
        cache.retain(Set.of(FIRM));
        awaitUntil("the name is prefetched", () -> ADDRESS.equals(cache.get(FIRM)));
        final InetAddress newAddress = InetAddress.getByName("127.0.0.2");
        answer = CompletableFuture.completedFuture(newAddress);

        nowNs.set(MAX_AGE_NS);
        cache.retain(Set.of(FIRM));

        awaitUntil("the name is refreshed", () -> newAddress.equals(cache.get(FIRM)));
    }

    @Test
    void shouldNotTrustALookupThatBeganBeforeTheLogon() throws UnknownHostException
    {
        final CompletableFuture<InetAddress> oldAnswer = new CompletableFuture<>();
        answer = oldAnswer;
        final CompletableFuture<InetAddress> lookup = cache.lookUp(FIRM);
        cache.expire(FIRM);
        oldAnswer.complete(ADDRESS);
        assertEquals(ADDRESS, lookup.join());
        final InetAddress newAddress = InetAddress.getByName("127.0.0.2");
        answer = CompletableFuture.completedFuture(newAddress);

        cache.retain(Set.of(FIRM));

        awaitUntil("the name is refreshed", () -> newAddress.equals(cache.get(FIRM)));
    }

    @Test
    void shouldKeepTheAddressOfASessionThroughAnOutage()
    {
        cache.lookUp(FIRM).join();
        answer = CompletableFuture.completedFuture(null);

        nowNs.set(MAX_AGE_NS);
        cache.retain(Set.of(FIRM));

        assertNull(cache.lookUp(FIRM).join());
        assertEquals(ADDRESS, cache.get(FIRM));
    }

    @Test
    void shouldEvictAnOldNameWithoutASession()
    {
        cache.lookUp(FIRM).join();

        nowNs.set(MAX_AGE_NS - 1);
        cache.retain(Set.of());
        assertEquals(ADDRESS, cache.get(FIRM));

        nowNs.set(MAX_AGE_NS);
        cache.retain(Set.of());
        assertNull(cache.get(FIRM));
    }

    @Test
    void shouldCacheOnlyTheNamesOfSessionsWhenFull()
    {
        names(MAX_NAMES).forEach((name) -> cache.lookUp(name).join());

        assertEquals(ADDRESS, cache.lookUp(FIRM).join());
        assertNull(cache.get(FIRM));

        cache.retain(Set.of(FIRM));
        awaitUntil("the name is prefetched", () -> ADDRESS.equals(cache.get(FIRM)));
    }

    @Test
    void shouldShareASlowLookup()
    {
        answer = new CompletableFuture<>();

        assertSame(cache.lookUp(FIRM), cache.lookUp(FIRM));
    }

    @Test
    void shouldPrefetchFurtherNamesWhileTheFirstAreSlow() throws ReflectiveOperationException
    {
        answer = new CompletableFuture<>();
        final Set<String> hosts = names(3 * MAX_PREFETCHES_PER_CALL);

        cache.retain(hosts);
        cache.retain(hosts);

        final Field lookups = ClientAddressCache.class.getDeclaredField("lookupByName");
        lookups.setAccessible(true);
        assertEquals(2 * MAX_PREFETCHES_PER_CALL, ((Map<?, ?>)lookups.get(cache)).size());
    }

    @Test
    void shouldRetryAnUnknownNameSoon()
    {
        answer = CompletableFuture.completedFuture(null);
        cache.retain(Set.of(FIRM));
        awaitUntil("the lookup has failed", () -> cache.isUnknown(FIRM));
        answer = CompletableFuture.completedFuture(ADDRESS);

        nowNs.set(ClientAddressCache.RETRY_INTERVAL_NS);
        cache.retain(Set.of(FIRM));

        awaitUntil("the name is known", () -> ADDRESS.equals(cache.get(FIRM)));
    }

    @Test
    void shouldLimitTheLookupsOfASenderUntilTheyEnd()
    {
        answer = new CompletableFuture<>();
        final List<CompletableFuture<InetAddress>> lookups =
            names(MAX_LOOKUPS_PER_SENDER).stream().map((name) -> cache.lookUpFor(SENDER, name)).toList();

        assertNull(cache.lookUpFor(SENDER, FIRM).getNow(ADDRESS));
        assertSame(cache.lookUpFor(OTHER_SENDER, FIRM), cache.lookUpFor(SENDER, FIRM));

        answer.complete(ADDRESS);
        lookups.forEach(CompletableFuture::join);
        assertEquals(ADDRESS, cache.lookUpFor(SENDER, "next.test").join());
    }

    @Test
    void shouldKnowOnlyTheNamesOfSessionsWhileAllLookupsAreTaken()
    {
        cache.lookUp(FIRM).join();
        cache.retain(Set.of(FIRM));
        answer = new CompletableFuture<>();
        names(MAX_LOOKUPS).forEach((name) -> cache.lookUpFor("sender of " + name, name));

        assertNull(cache.lookUpFor(SENDER, "next.test").getNow(ADDRESS));
        assertEquals(ADDRESS, cache.lookUpFor(SENDER, FIRM).getNow(null));
    }

    @Test
    void shouldLimitTheNamesOfASenderUntilTheyAreEvicted()
    {
        names(MAX_NAMES_PER_SENDER).forEach((name) -> assertEquals(ADDRESS, cache.lookUpFor(SENDER, name).join()));
        cache.retain(Set.of());
        assertNull(cache.lookUpFor(SENDER, FIRM).join());

        nowNs.set(MAX_AGE_NS);
        cache.retain(Set.of());

        assertEquals(ADDRESS, cache.lookUpFor(SENDER, FIRM).join());
    }

    @Test
    void shouldNotCountTheNamesOfSessionsOrUnknownNames()
    {
        names(MAX_NAMES_PER_SENDER).forEach((name) -> cache.lookUpFor(SENDER, name).join());
        cache.retain(names(MAX_NAMES_PER_SENDER));
        answer = CompletableFuture.completedFuture(null);
        names(MAX_NAMES_PER_SENDER).forEach((name) -> cache.lookUpFor(SENDER, "unknown." + name).join());
        answer = CompletableFuture.completedFuture(ADDRESS);

        assertEquals(ADDRESS, cache.lookUpFor(SENDER, FIRM).join());
    }

    @Test
    void shouldCacheTheNameOfASenderWhenFull()
    {
        names(MAX_NAMES).forEach((name) -> cache.lookUp(name).join());

        cache.lookUpFor(SENDER, FIRM).join();

        assertEquals(ADDRESS, cache.get(FIRM));
    }

    private static void awaitUntil(final String description, final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            assertFalse(Thread.interrupted(), "timed out before " + description);
            Thread.yield();
        }
    }

    private static Set<String> names(final int count)
    {
        return IntStream.range(0, count).mapToObj((i) -> "firm" + i + ".test").collect(Collectors.toSet());
    }
}
