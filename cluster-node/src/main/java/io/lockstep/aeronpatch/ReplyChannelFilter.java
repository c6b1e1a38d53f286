package io.lockstep.aeronpatch;

import io.aeron.ChannelUri;
import io.aeron.driver.Configuration;
import io.aeron.logbuffer.FrameDescriptor;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.SystemUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.aeron.CommonContext.ALIAS_PARAM_NAME;
import static io.aeron.CommonContext.CHANNEL_SEND_TIMESTAMP_OFFSET_PARAM_NAME;
import static io.aeron.CommonContext.ENDPOINT_PARAM_NAME;
import static io.aeron.CommonContext.EOS_PARAM_NAME;
import static io.aeron.CommonContext.FLOW_CONTROL_PARAM_NAME;
import static io.aeron.CommonContext.GROUP_PARAM_NAME;
import static io.aeron.CommonContext.GROUP_TAG_PARAM_NAME;
import static io.aeron.CommonContext.INTERFACE_PARAM_NAME;
import static io.aeron.CommonContext.LINGER_PARAM_NAME;
import static io.aeron.CommonContext.MDC_CONTROL_MODE_PARAM_NAME;
import static io.aeron.CommonContext.MDC_CONTROL_PARAM_NAME;
import static io.aeron.CommonContext.MTU_LENGTH_PARAM_NAME;
import static io.aeron.CommonContext.RESPONSE_CORRELATION_ID_PARAM_NAME;
import static io.aeron.CommonContext.RESPONSE_ENDPOINT_PARAM_NAME;
import static io.aeron.CommonContext.SESSION_ID_PARAM_NAME;
import static io.aeron.CommonContext.STREAM_ID_PARAM_NAME;
import static io.aeron.CommonContext.TTL_PARAM_NAME;

/**
 * Reduces the channel on which a request wants its replies to what reaches the client: its address and its datagrams.
 * Aeron would create the publication as the client wrote it, before it authenticates that client. No reply needs
 * larger terms than the node's, and one that exceeds a small MTU would throw in each duty cycle.
 */
final class ReplyChannelFilter
{
    /** A lingering publication keeps its buffers. This is Aeron's default. */
    private static final long MAX_LINGER_NS = TimeUnit.SECONDS.toNanos(5);
    /** The URI parameters that are always kept. They say how the client is reached, and cost the node no memory. */
    private static final Set<String> ADDRESSING = Set.of(
        ENDPOINT_PARAM_NAME, INTERFACE_PARAM_NAME, MDC_CONTROL_PARAM_NAME, MDC_CONTROL_MODE_PARAM_NAME, TTL_PARAM_NAME,
        RESPONSE_CORRELATION_ID_PARAM_NAME, RESPONSE_ENDPOINT_PARAM_NAME, STREAM_ID_PARAM_NAME, ALIAS_PARAM_NAME,
        FLOW_CONTROL_PARAM_NAME, GROUP_PARAM_NAME, GROUP_TAG_PARAM_NAME, EOS_PARAM_NAME);
    /** Large enough for each of Aeron's replies to fit in one frame, not counting a list of endpoints. */
    private static final int MIN_MTU = 512;

    private final int minMtu;

    /** @param endpoints the list that the server's replies may contain. */
    ReplyChannelFilter(final String endpoints)
    {
        minMtu = BitUtil.align(MIN_MTU + endpoints.length(), FrameDescriptor.FRAME_ALIGNMENT);
    }

    /** Copies a {@link ReplyChannelRequest}, with its channel filtered. */
    UnsafeBuffer filterRequest(final DirectBuffer buffer, final int offset, final int length)
    {
        final ReplyChannelRequest request = new ReplyChannelRequest(buffer, offset, length);
        return request.withChannel(filter(request.channel()));
    }

    /** A channel that is no URI stays as it is, so that Aeron rejects it in its own words. */
    String filter(final String channel)
    {
        final ChannelUri uri;
        try
        {
            uri = ChannelUri.parse(channel);
        }
        catch (final IllegalArgumentException | IllegalStateException ex)
        {
            return channel;
        }

        final List<String> dropped = new ArrayList<>();
        uri.forEachParameter((name, value) ->
        {
            if (!isAllowed(name, value))
            {
                dropped.add(name);
            }
        });
        dropped.forEach(uri::remove);
        final String mtu = uri.get(MTU_LENGTH_PARAM_NAME);
        if (null != mtu && SystemUtil.parseSize(MTU_LENGTH_PARAM_NAME, mtu) < minMtu)
        {
            uri.put(MTU_LENGTH_PARAM_NAME, Integer.toString(minMtu));
            return uri.toString();
        }
        return dropped.isEmpty() ? channel : uri.toString();
    }

    private static boolean isAllowed(final String name, final String value)
    {
        try
        {
            return switch (name)
            {
                case LINGER_PARAM_NAME -> SystemUtil.parseDuration(name, value) <= MAX_LINGER_NS;
                // Keep the client's MTU: its network path may not carry longer datagrams, and the client may not
                // reassemble messages that a shorter MTU would fragment.
                case MTU_LENGTH_PARAM_NAME -> isMtu(SystemUtil.parseSize(name, value));
                // A negative offset would overwrite the frame's header.
                case CHANNEL_SEND_TIMESTAMP_OFFSET_PARAM_NAME -> value.matches("reserved|\\d{1,5}");
                // A tag could name one of the node's own publications.
                case SESSION_ID_PARAM_NAME -> !ChannelUri.isTagged(value);
                default -> ADDRESSING.contains(name);
            };
        }
        catch (final IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            return false;
        }
    }

    private static boolean isMtu(final long length)
    {
        return length <= Configuration.MAX_UDP_PAYLOAD_LENGTH && 0 == length % FrameDescriptor.FRAME_ALIGNMENT;
    }
}
