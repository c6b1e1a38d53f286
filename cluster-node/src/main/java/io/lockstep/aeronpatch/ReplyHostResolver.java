package io.lockstep.aeronpatch;

import io.aeron.Image;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.lockstep.net.ClientAddressCache;
import io.lockstep.net.SenderQuota;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

/**
 * Resolves the host names in a request's reply channel before Aeron sees the request. Only that request waits for DNS.
 * Aeron would resolve the names in the media driver, where all other requests wait behind them. The driver then finds
 * the endpoints in the {@link ClientAddressCache}.
 * <p>
 * A sender is a source IP address, because ports and images cost it nothing. Beyond its quota, its names are unknown.
 * <p>
 * Confined to the thread of one agent, which must {@link #run()} it after each duty cycle.
 */
public final class ReplyHostResolver implements Runnable
{
    /** Bounds the heap that unauthenticated requests hold while they wait. */
    private static final int MAX_WAITING_BYTES = 32 << 20;
    /** Room for about 500 logons. */
    private static final int MAX_WAITING_BYTES_PER_SENDER = 1 << 20;
    /** A waiting request holds its bytes, its channel and that channel's names. */
    private static final int COPIES_PER_REQUEST = 3;
    private static final int OVERHEAD_BYTES_PER_REQUEST = 1536;

    private final ManyToOneConcurrentLinkedQueue<Runnable> resolvedRequests = new ManyToOneConcurrentLinkedQueue<>();
    private final SenderQuota waitingBytes = new SenderQuota(MAX_WAITING_BYTES, MAX_WAITING_BYTES_PER_SENDER);
    private final MemberAddressTracker members;
    private final Runnable wakeAgent;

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
        // A member's name has a last known address. Its requests must not wait, because an election may wait for them.
        final NamedChannel channel = new NamedChannel(request.channel(), members::isMemberHost);
        final Image image = (Image)frame.context();
        final String sender = NamedChannel.withoutPort(image.sourceIdentity());
        final long heapBytes = OVERHEAD_BYTES_PER_REQUEST + (long)COPIES_PER_REQUEST * length;
        if (channel.names().isEmpty() || !waitingBytes.hasRoom(sender, heapBytes))
        {
            // Above the limit, every name counts as unknown.
            forward(request.withChannel(channel.resolvedWith((name) -> null)), frame, next);
            return;
        }

        final Header savedFrame = copyOf(frame);
        final ClientAddressCache cache = members.clients();
        final Map<String, CompletableFuture<InetAddress>> lookupByName = channel.names().stream()
            .collect(Collectors.toMap((name) -> name, (name) -> cache.lookUpFor(sender, name)));
        waitingBytes.acquire(sender, heapBytes);
        final Runnable delivery = () ->
        {
            waitingBytes.release(sender, heapBytes);
            // The sender may have left, or an election may have closed the ingress before it replays the log.
            if (!image.isClosed())
            {
                // A name may have been evicted while the request waited for another. The driver would wait for it.
                final String resolved =
                    channel.resolvedWith((name) -> null == lookupByName.get(name).join() ? null : cache.get(name));
                forward(request.withChannel(resolved), savedFrame, next);
            }
        };
        CompletableFuture.allOf(lookupByName.values().toArray(CompletableFuture<?>[]::new)).thenRun(() ->
        {
            resolvedRequests.offer(delivery);
            wakeAgent.run();
        });
    }

    @Override
    public void run()
    {
        while (!waitingBytes.isUnused())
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
}
