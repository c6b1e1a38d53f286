package io.lockstep.aeronpatch;

import io.aeron.ChannelUri;
import io.lockstep.net.AsyncNameResolver;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
            final String host = withoutPort(isInterface ? value.split("/", -1)[0] : value);
            final boolean isDevice = isInterface && host.startsWith("{");
            final boolean isName = !host.isEmpty() && !isDevice && !AsyncNameResolver.isIpAddress(host);
            if (isName && (isInterface || !isExempt.test(host)))
            {
                hostByParameter.put(parameter, host);
            }
        }
    }

    static String withoutPort(final String hostAndPort)
    {
        return hostAndPort.replaceFirst(":\\d*$", "");
    }

    Set<String> names()
    {
        return Set.copyOf(hostByParameter.values());
    }

    /** Known names stay as they are, because they may resolve differently on another node. */
    String withUnknownMarked(final Predicate<String> isUnknown)
    {
        if (hostByParameter.values().stream().noneMatch(isUnknown))
        {
            return channel;
        }
        final ChannelUri uri = ChannelUri.parse(channel);
        hostByParameter.forEach((parameter, host) ->
        {
            if (isUnknown.test(host))
            {
                uri.put(parameter, unknown(parameter, host, uri.get(parameter).substring(host.length())));
            }
        });
        return uri.toString();
    }

    /** A name in braces is that of a network interface, for which Aeron needs no lookup. */
    private static String unknown(final String parameter, final String host, final String rest)
    {
        final String marked = host + UNKNOWN_SUFFIX;
        return INTERFACE_PARAM_NAME.equals(parameter) ? "{" + marked + "}" : marked + rest;
    }
}
