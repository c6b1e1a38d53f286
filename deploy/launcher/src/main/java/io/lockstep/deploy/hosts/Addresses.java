package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.UsageFailure;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Checks the IPv4 addresses and networks of a description. The processes do not use IPv6. Stateless. */
final class Addresses
{
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern NETWORK = Pattern.compile(ADDRESS.pattern() + "(/(3[0-2]|[12]?\\d))?");
    private static final Pattern LOOPBACK = Pattern.compile(
        "(?i)(.+\\.)?localhost(\\.localdomain)?|127(\\.\\d+){3}|0\\.0\\.0\\.0|\\[?::1]?");

    private Addresses()
    {
    }

    /** @param given the address after {@code NAME=}, or null to resolve the name on this machine. */
    static String ofHost(final String name, final String given)
    {
        final String cure = "; write " + name + "=IP, with the IPv4 address at which the other hosts reach it";
        if (null != given && !ADDRESS.matcher(given).matches())
        {
            throw new UsageFailure(name + ": " + given + " is not an IPv4 address" + cure);
        }
        try
        {
            final InetAddress address = Arrays.stream(InetAddress.getAllByName(null == given ? name : given))
                .filter(Inet4Address.class::isInstance).findFirst().orElseThrow(UnknownHostException::new);
            if (address.isLoopbackAddress() || address.isAnyLocalAddress() || address.isMulticastAddress())
            {
                throw new UsageFailure(name + (null == given ? " resolves here to " : " has the address ") +
                    address.getHostAddress() + ", which the other hosts cannot reach" + cure);
            }
            return address.getHostAddress();
        }
        catch (final UnknownHostException ex)
        {
            throw new UsageFailure(name + " does not resolve to an IPv4 address here" + cure, ex);
        }
    }

    /** Judges a store's host without a lookup, because the hosts resolve its name, and not this machine. */
    static boolean isLoopback(final String host)
    {
        return LOOPBACK.matcher(host).matches();
    }

    /** Returns a network in CIDR notation, and a single address without a prefix length. */
    static String network(final String option, final String text)
    {
        if (!NETWORK.matcher(text).matches())
        {
            throw new UsageFailure(
                option + ": must be an IPv4 address or network, such as 192.0.2.7 or 10.0.0.0/24, not " + text);
        }
        return text.replaceFirst("/32$", "");
    }
}
