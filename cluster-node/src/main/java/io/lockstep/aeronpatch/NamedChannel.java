package io.lockstep.aeronpatch;

import io.aeron.ChannelUri;
import io.lockstep.net.AsyncNameResolver;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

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

    private final Map<String, String> hostByParameter = new HashMap<>();
    private final String channel;

    /** @param isExempt tells which names the driver's resolver answers without blocking. */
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
            // Aeron looks up the host of an interface without the driver's resolver.
            final boolean isInterface = INTERFACE_PARAM_NAME.equals(parameter);
            final String value = uri.get(parameter, "");
            final String host = isInterface ? hostOfInterface(value) : withoutPort(value);
            final boolean isDevice = isInterface && host.startsWith("{");
            final boolean isName = !host.isEmpty() && !isDevice && !AsyncNameResolver.isIpAddress(host);
            if (isName && (isInterface || !isExempt.test(host)))
            {
                hostByParameter.put(parameter, host);
            }
        }
    }

    /** Splits {@code host:port/prefix} exactly as Aeron does, so that no malformed value hides a name. */
    private static String hostOfInterface(final String value)
    {
        final int colon = value.lastIndexOf(':');
        final int end = colon > value.lastIndexOf(']') ? colon : value.lastIndexOf('/');
        return end < 0 ? value : value.substring(0, end);
    }

    static String withoutPort(final String hostAndPort)
    {
        return hostAndPort.replaceFirst(":\\d*$", "");
    }

    Set<String> names()
    {
        return Set.copyOf(hostByParameter.values());
    }

    /**
     * Returns a channel for which the driver waits for no lookup. A known endpoint keeps its name, because that may
     * resolve differently on another node. An interface gets its address, because Aeron would ask DNS again.
     *
     * @param addressOf returns null for an unknown name.
     */
    String resolvedWith(final Function<String, InetAddress> addressOf)
    {
        if (hostByParameter.isEmpty())
        {
            return channel;
        }
        final ChannelUri uri = ChannelUri.parse(channel);
        boolean isChanged = false;
        for (final Map.Entry<String, String> entry : hostByParameter.entrySet())
        {
            final String parameter = entry.getKey();
            final String host = entry.getValue();
            final String rest = uri.get(parameter).substring(host.length());
            final InetAddress address = addressOf.apply(host);
            if (null == address)
            {
                uri.put(parameter, unknown(parameter, host, rest));
                isChanged = true;
            }
            else if (INTERFACE_PARAM_NAME.equals(parameter))
            {
                uri.put(parameter, AsyncNameResolver.toUriHost(address) + rest);
                isChanged = true;
            }
        }
        return isChanged ? uri.toString() : channel;
    }

    /** A name in braces is that of a network interface, for which Aeron needs no lookup. */
    private static String unknown(final String parameter, final String host, final String rest)
    {
        final String marked = host + UNKNOWN_SUFFIX;
        return INTERFACE_PARAM_NAME.equals(parameter) ? "{" + marked + "}" : marked + rest;
    }
}
