package io.lockstep.aeronpatch;

import io.aeron.driver.DefaultNameResolver;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Learns the members' addresses as the media driver resolves their hosts. It thus follows a member that moves, and
 * never blocks on a lookup of its own. Thread-safe.
 */
final class MemberAddressTracker extends DefaultNameResolver
{
    private final Map<String, InetAddress> addressByHost = new ConcurrentHashMap<>();
    private final Set<String> hosts;
    private final NameLookupLimiter otherHosts;

    MemberAddressTracker(final Collection<String> memberHosts, final NameLookupLimiter otherHosts)
    {
        this.otherHosts = otherHosts;
        // Aeron resolves an IPv6 address without its brackets.
        hosts = memberHosts.stream().map((host) -> host.replaceAll("[\\[\\]]", "")).collect(Collectors.toSet());
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution)
    {
        if (!hosts.contains(name))
        {
            return otherHosts.resolve(name);
        }
        final InetAddress address = super.resolve(name, uriParamName, isReResolution);
        if (null != address)
        {
            addressByHost.put(name, address);
        }
        return address;
    }

    boolean isMember(final InetSocketAddress address)
    {
        return null != address && !address.isUnresolved() && addressByHost.containsValue(address.getAddress());
    }
}
