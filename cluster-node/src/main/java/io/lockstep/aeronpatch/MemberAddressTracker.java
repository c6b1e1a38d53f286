package io.lockstep.aeronpatch;

import io.aeron.driver.DefaultNameResolver;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Resolves host names for the media driver, and remembers the members' addresses. It thus follows a member that moves.
 * <p>
 * All requests to the driver wait behind a lookup, including those of an election. So only a member's first lookup has
 * no timeout. If a later one is slow, the driver gets the last known address, and the lookup ends in the background.
 * The driver resolves a member again for as long as it cannot reach it.
 * <p>
 * Other names come from the sessions that an earlier release has logged. See {@link ReplyHostResolver}. Thread-safe.
 */
public final class MemberAddressTracker extends DefaultNameResolver
{
    private static final long KNOWN_MEMBER_TIMEOUT_MS = 20;
    /** A request may wait behind one other, and both must end within Aeron's driver timeout of 10 s. */
    private static final long OTHER_HOST_TIMEOUT_MS = 4_000;

    private final Map<String, InetAddress> addressByHost = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<InetAddress>> latestLookupByHost = new ConcurrentHashMap<>();
    private final Set<String> pendingOtherHosts = ConcurrentHashMap.newKeySet();
    private final Set<String> hosts;
    private final AsyncNameResolver names;

    public MemberAddressTracker(final Collection<String> memberHosts)
    {
        this(memberHosts, new AsyncNameResolver());
    }

    MemberAddressTracker(final Collection<String> memberHosts, final AsyncNameResolver names)
    {
        this.names = names;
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
        return isMemberHost(name) ? resolveMember(name) : resolveOtherHost(name);
    }

    private InetAddress resolveOtherHost(final String name)
    {
        if (name.endsWith(NamedChannel.UNKNOWN_SUFFIX) || !pendingOtherHosts.add(name))
        {
            return null;
        }
        return await(names.resolveAsync(name).whenComplete((address, ex) -> pendingOtherHosts.remove(name)),
            OTHER_HOST_TIMEOUT_MS, null);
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
        return null == previous ? lookup.join() : await(lookup, KNOWN_MEMBER_TIMEOUT_MS, addressByHost.get(name));
    }

    private static InetAddress await(
        final CompletableFuture<InetAddress> lookup, final long timeoutMs, final InetAddress fallback)
    {
        return lookup.copy().completeOnTimeout(fallback, timeoutMs, TimeUnit.MILLISECONDS).join();
    }

    private InetAddress remember(final String name, final InetAddress address)
    {
        if (null != address)
        {
            addressByHost.put(name, address);
        }
        return address;
    }

    AsyncNameResolver names()
    {
        return names;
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
