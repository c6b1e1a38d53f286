package io.lockstep.gateway.security;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The IP allow list of an API key. An empty list allows every address. Immutable. */
public final class AddressAllowList
{
    public static final AddressAllowList ANYWHERE = new AddressAllowList(List.of(), List.of());
    /** Describes the accepted syntax in error messages. */
    public static final String RULE = "IP addresses and networks such as 192.0.2.7,10.0.0.0/8,2001:db8::/32";

    /**
     * The characters that are safe in the key file. Netty does not validate an IPv6 zone (the text after %), which
     * could otherwise carry a line break or a separator into the file.
     */
    private static final Pattern STORABLE = Pattern.compile("[\\p{Graph}&&[^,\\\\]]+");

    private final List<String> texts;
    private final List<IpSubnetFilterRule> networks;

    private AddressAllowList(final List<String> texts, final List<IpSubnetFilterRule> networks)
    {
        this.texts = texts;
        this.networks = networks;
    }

    /** Parses IP addresses and CIDR networks. Returns null if any entry is invalid. */
    public static AddressAllowList of(final List<String> texts)
    {
        final List<String> stripped = new ArrayList<>();
        final List<IpSubnetFilterRule> networks = new ArrayList<>();
        for (final String text : texts)
        {
            final IpSubnetFilterRule network = networkOf(text.strip());
            if (null == network)
            {
                return null;
            }
            stripped.add(text.strip());
            networks.add(network);
        }
        return new AddressAllowList(List.copyOf(stripped), networks);
    }

    private static IpSubnetFilterRule networkOf(final String text)
    {
        final int slash = text.indexOf('/');
        // Parse literals only: InetAddress.getByName would do a DNS lookup for a host name.
        final byte[] address = NetUtil.createByteArrayFromIpAddressString(slash < 0 ? text : text.substring(0, slash));
        if (null == address || !STORABLE.matcher(text).matches())
        {
            return null;
        }
        try
        {
            final InetAddress ip = InetAddress.getByAddress(address);
            final int bits = slash < 0 ? 8 * ip.getAddress().length : Integer.parseInt(text.substring(slash + 1));
            return new IpSubnetFilterRule(ip, bits, IpFilterRuleType.ACCEPT);
        }
        catch (final UnknownHostException | IllegalArgumentException ex)
        {
            return null;
        }
    }

    /** An unknown client address, passed as null, matches only the empty list. */
    public boolean permits(final InetAddress client)
    {
        if (networks.isEmpty() || null == client)
        {
            return networks.isEmpty();
        }
        final InetSocketAddress socket = new InetSocketAddress(client, 0);
        return networks.stream().anyMatch((network) -> network.matches(socket));
    }

    /** The entries as they were configured. */
    public List<String> texts()
    {
        return texts;
    }

    @Override
    public String toString()
    {
        return String.join(",", texts);
    }
}
