package io.lockstep.aeronpatch;

import io.aeron.ChannelUri;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.aeron.CommonContext.ENDPOINT_PARAM_NAME;
import static io.aeron.CommonContext.INTERFACE_PARAM_NAME;
import static io.aeron.CommonContext.MDC_CONTROL_PARAM_NAME;

/** The host names in a channel URI that the media driver would look up. */
final class NamedChannel
{
    /**
     * Marks a name that was not resolved. The driver rejects it without a lookup, and Aeron reports the error as usual.
     * RFC 6761 reserves this domain for names that never resolve.
     */
    static final String UNKNOWN_SUFFIX = ".invalid";

    private static final List<String> PARAMETERS =
        List.of(ENDPOINT_PARAM_NAME, MDC_CONTROL_PARAM_NAME, INTERFACE_PARAM_NAME);
    /** A port or a prefix length may follow. An IPv6 address is in brackets, and the name of an interface in braces. */
    private static final Pattern HOST = Pattern.compile("[^:/\\[{]+");

    private final Map<String, String> hostByParameter = new HashMap<>();
    private final String channel;

    /** @param isExempt tells which names to leave in the channel. */
    NamedChannel(final String channel, final Predicate<String> isExempt)
    {
        this.channel = channel;
        final ChannelUri uri;
        try
        {
            uri = ChannelUri.parse(channel);
        }
        catch (final IllegalArgumentException | IllegalStateException ex)
        {
            // Aeron rejects a malformed channel in its own words.
            return;
        }
        for (final String parameter : PARAMETERS)
        {
            final Matcher host = HOST.matcher(uri.get(parameter, ""));
            if (host.lookingAt() && !AsyncNameResolver.isIpAddress(host.group()) && !isExempt.test(host.group()))
            {
                hostByParameter.put(parameter, host.group());
            }
        }
    }

    Set<String> names()
    {
        return Set.copyOf(hostByParameter.values());
    }

    /** @param addressOf returns null for an unknown name. */
    String withAddresses(final Function<String, InetAddress> addressOf)
    {
        if (hostByParameter.isEmpty())
        {
            return channel;
        }
        final ChannelUri uri = ChannelUri.parse(channel);
        hostByParameter.forEach((parameter, host) ->
        {
            final InetAddress address = addressOf.apply(host);
            final String rest = uri.get(parameter).substring(host.length());
            uri.put(parameter, null == address ? unknown(parameter, host, rest) : format(address) + rest);
        });
        return uri.toString();
    }

    /** Aeron looks up the host of an interface without the driver's resolver. A name in braces needs no lookup. */
    private static String unknown(final String parameter, final String host, final String rest)
    {
        final String marked = host + UNKNOWN_SUFFIX;
        return INTERFACE_PARAM_NAME.equals(parameter) ? "{" + marked + "}" : marked + rest;
    }

    private static String format(final InetAddress address)
    {
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }
}
