package io.lockstep.aeronpatch;

import io.aeron.driver.DefaultNameResolver;
import io.lockstep.net.AsyncNameResolver;
import io.lockstep.net.ClientAddressCache;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Resolves host names for the media driver, and remembers the members' addresses. It thus follows a member that moves.
 * <p>
 * A lookup blocks all other requests to the driver, including those of an election. So every lookup has a timeout,
 * except the first for each member. After a member's timeout the driver gets the cached address, and the lookup
 * continues in the background. The driver re-resolves an unreachable member, which replaces a stale address.
 * <p>
 * {@link ReplyHostResolver} and {@link SessionHostPrefetcher} cache most other names before they reach the driver. The
 * cache misses share one timeout budget.
 * <p>
 * Only the driver's executor thread may resolve names. Any thread may test for membership.
 */
public final class MemberAddressTracker extends DefaultNameResolver
{
    /** Enough for a healthy DNS server. */
    private static final long SHORT_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** Well below Aeron's driver timeout of 10 s, which stops a node. */
    private static final long BUDGET_NS = TimeUnit.SECONDS.toNanos(4);
    /** Long enough for a leader to be elected, and to close the sessions whose names are unknown. */
    private static final long BUDGET_PERIOD_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, InetAddress> addressByHost = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<InetAddress>> latestLookupByHost = new ConcurrentHashMap<>();
    /** The driver waits only once for a lookup, however many sessions share the name. */
    private final Set<CompletableFuture<InetAddress>> awaitedLookups = Collections.newSetFromMap(new WeakHashMap<>());
    private final Set<String> hosts;
    private final AsyncNameResolver names;
    private final ClientAddressCache clients;
    private long periodStartNs = System.nanoTime() - BUDGET_PERIOD_NS;
    private long waitedNs;

    public MemberAddressTracker(final Collection<String> memberHosts)
    {
        this(memberHosts, new AsyncNameResolver());
    }

    MemberAddressTracker(final Collection<String> memberHosts, final AsyncNameResolver names)
    {
        this.names = names;
        clients = new ClientAddressCache(names, System::nanoTime);
        // Aeron resolves an IPv6 address without its brackets.
        hosts = memberHosts.stream().map((host) -> host.replaceAll("[\\[\\]]", "")).collect(Collectors.toSet());
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution)
    {
        if (AsyncNameResolver.isIpAddress(name))
        {
            return isMemberHost(name) ? remember(name, names.resolve(name)) : names.resolve(name);
        }
        return isMemberHost(name) ? resolveMember(name) : resolveOtherHost(name, isReResolution);
    }

    private InetAddress resolveOtherHost(final String name, final boolean isReResolution)
    {
        if (name.endsWith(NamedChannel.UNKNOWN_SUFFIX))
        {
            return null;
        }
        final InetAddress cached = clients.get(name);
        if (isReResolution)
        {
            // The client is unreachable, and may have moved. The driver keeps its address on null, and asks again.
            clients.lookUp(name);
            return cached;
        }
        return null == cached ? awaitLookup(name) : cached;
    }

    private InetAddress awaitLookup(final String name)
    {
        final boolean hasFailedBefore = clients.isUnknown(name);
        final CompletableFuture<InetAddress> lookup = clients.lookUp(name);
        if (!awaitedLookups.add(lookup))
        {
            return null;
        }
        final long startNs = System.nanoTime();
        if (startNs - periodStartNs >= BUDGET_PERIOD_NS)
        {
            periodStartNs = startNs;
            waitedNs = 0;
        }
        final long budgetNs = hasFailedBefore ? 0 : BUDGET_NS - waitedNs;
        final InetAddress address = await(lookup, Math.max(SHORT_TIMEOUT_NS, budgetNs), null);
        waitedNs += System.nanoTime() - startNs;
        return address;
    }

    private InetAddress resolveMember(final String name)
    {
        final CompletableFuture<InetAddress> previous = latestLookupByHost.get(name);
        if (null != previous && !previous.isDone())
        {
            return addressByHost.get(name);
        }
        final CompletableFuture<InetAddress> lookup =
            names.resolveAsync(name).thenApply((address) -> remember(name, address));
        latestLookupByHost.put(name, lookup);
        return null == previous ? lookup.join() : await(lookup, SHORT_TIMEOUT_NS, addressByHost.get(name));
    }

    private static InetAddress await(
        final CompletableFuture<InetAddress> lookup, final long timeoutNs, final InetAddress fallback)
    {
        return lookup.copy().completeOnTimeout(fallback, timeoutNs, TimeUnit.NANOSECONDS).join();
    }

    private InetAddress remember(final String name, final InetAddress address)
    {
        if (null != address)
        {
            addressByHost.put(name, address);
        }
        return address;
    }

    ClientAddressCache clients()
    {
        return clients;
    }

    boolean isMemberHost(final String name)
    {
        return hosts.contains(name);
    }

    boolean isMember(final InetSocketAddress address)
    {
        return null != address && !address.isUnresolved() && addressByHost.containsValue(address.getAddress());
    }
}
