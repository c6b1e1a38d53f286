package io.lockstep.aeronpatch;

import io.aeron.ChannelUri;
import io.aeron.Image;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.Inet6Address;
import java.net.InetAddress;

import static io.aeron.CommonContext.ENDPOINT_PARAM_NAME;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

/**
 * Replaces the host name in a request's reply channel with its IP address, before Aeron sees the request. Only that
 * request waits for DNS. Aeron would resolve the name in the media driver, where all other requests wait behind it.
 * A session enters the Raft log with its address, so a failover needs no lookup for it.
 * <p>
 * The host of a member keeps its name, because {@link MemberAddressTracker} resolves it without blocking.
 * Confined to the thread of one agent, which must {@link #run()} it after each duty cycle.
 */
public final class ReplyHostResolver implements Runnable
{
    /**
     * Marks a name that was not resolved. The driver rejects it without a lookup, and Aeron reports the error as usual.
     * RFC 6761 reserves this domain for names that never resolve.
     */
    static final String UNKNOWN_SUFFIX = ".invalid";
    static final int MAX_LOOKUPS = 1024;
    /** Senders are not authenticated yet, so a longer request counts as several lookups. */
    static final int BYTES_PER_LOOKUP = 8 * 1024;

    private final ManyToOneConcurrentLinkedQueue<Runnable> resolvedRequests = new ManyToOneConcurrentLinkedQueue<>();
    private final MemberAddressTracker members;
    private final Runnable wakeAgent;
    private int lookupCount;

    /** @param wakeAgent is called from another thread when a lookup has ended. */
    public ReplyHostResolver(final MemberAddressTracker members, final Runnable wakeAgent)
    {
        this.members = members;
        this.wakeAgent = wakeAgent;
    }

    /** Passes the request to the handler, at once or in a later {@link #run()}. */
    void submit(
        final DirectBuffer buffer, final int offset, final int length, final Header frame, final FragmentHandler next)
    {
        final ReplyChannelRequest request = new ReplyChannelRequest(buffer, offset, length);
        final NamedEndpoint endpoint = NamedEndpoint.parse(request.channel());
        if (null == endpoint || members.isMemberHost(endpoint.host()))
        {
            forward(request.withChannel(request.channel()), frame, next);
            return;
        }
        final int weight = 1 + length / BYTES_PER_LOOKUP;
        if (lookupCount + weight > MAX_LOOKUPS)
        {
            forward(request.withChannel(endpoint.channelTo(null)), frame, next);
            return;
        }
        lookupCount += weight;
        final Header savedFrame = copyOf(frame);
        members.names().resolveAsync(endpoint.host()).thenAccept((address) ->
        {
            resolvedRequests.offer(() ->
            {
                lookupCount -= weight;
                // The sender may have left. An election also closes the ingress, and must not see a logon.
                if (!((Image)savedFrame.context()).isClosed())
                {
                    forward(request.withChannel(endpoint.channelTo(address)), savedFrame, next);
                }
            });
            wakeAgent.run();
        });
    }

    @Override
    public void run()
    {
        while (lookupCount > 0)
        {
            final Runnable delivery = resolvedRequests.poll();
            if (null == delivery)
            {
                return;
            }
            delivery.run();
        }
    }

    private static void forward(final DirectBuffer request, final Header frame, final FragmentHandler next)
    {
        next.onFragment(request, 0, request.capacity(), frame);
    }

    /** Aeron reuses the header for the next frame. */
    private static Header copyOf(final Header frame)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[HEADER_LENGTH]);
        bytes.putBytes(0, frame.buffer(), frame.offset(), HEADER_LENGTH);
        return new Header(frame.initialTermId(), frame.positionBitsToShift(), frame.context()).buffer(bytes);
    }

    private record NamedEndpoint(ChannelUri uri, String host, String port)
    {
        /** Returns null if the channel needs no lookup. Aeron rejects a malformed one in its own words. */
        static NamedEndpoint parse(final String channel)
        {
            final ChannelUri uri;
            try
            {
                uri = ChannelUri.parse(channel);
            }
            catch (final IllegalArgumentException | IllegalStateException ex)
            {
                return null;
            }
            final String endpoint = uri.get(ENDPOINT_PARAM_NAME, "");
            final int colon = endpoint.lastIndexOf(':');
            if (colon <= 0 || AsyncNameResolver.isIpAddress(endpoint.substring(0, colon)))
            {
                return null;
            }
            return new NamedEndpoint(uri, endpoint.substring(0, colon), endpoint.substring(colon + 1));
        }

        /** @param address null if the host is unknown. */
        String channelTo(final InetAddress address)
        {
            uri.put(ENDPOINT_PARAM_NAME, (null == address ? host + UNKNOWN_SUFFIX : format(address)) + ":" + port);
            return uri.toString();
        }

        private static String format(final InetAddress address)
        {
            return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
        }
    }
}
