package io.lockstep.net;

import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;

import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Gives a subscription on port 0 one of the {@link ReplyPorts}. Aeron's own manager assumes that it is alone on the
 * host. Thread safe.
 */
public final class ReplyPortAllocator implements PortManager
{
    private final ReplyPorts range;
    private final Set<Integer> fixedPorts;
    private final Map<InetSocketAddress, PortClaim> claims = new HashMap<>();
    /**
     * The next port to try. It rotates from a random start, because a node may still send to a port that was just
     * freed.
     */
    private int nextIndex;

    /** @param fixedPorts are never chosen, since their owners may bind them later. */
    public ReplyPortAllocator(final ReplyPorts range, final Set<Integer> fixedPorts)
    {
        this.range = range;
        this.fixedPorts = fixedPorts;
        nextIndex = ThreadLocalRandom.current().nextInt(range.count());
    }

    @Override
    public synchronized InetSocketAddress getManagedPort(final UdpChannel channel, final InetSocketAddress bindAddress)
        throws BindException
    {
        final InetAddress address = bindAddress.getAddress();
        if (0 != bindAddress.getPort() || null == address || range.isEphemeralOn(address))
        {
            return bindAddress;
        }
        for (int tried = 0; tried < range.count(); tried++)
        {
            final int port = range.first() + nextIndex;
            nextIndex = (nextIndex + 1) % range.count();
            final PortClaim claim = fixedPorts.contains(port) ? null : PortClaim.tryClaim(address, port);
            if (null != claim)
            {
                final InetSocketAddress chosen = new InetSocketAddress(address, port);
                claims.put(chosen, claim);
                return chosen;
            }
        }
        throw new BindException(whyNoPort(range, address));
    }

    /** Explains why no port of the range could be claimed. */
    public static String whyNoPort(final ReplyPorts range, final InetAddress address)
    {
        try
        {
            new DatagramSocket(0, address).close();
            return UdpSettings.REPLY_PORTS + ": all " + range.count() + " ports of " + range + " are in use on " +
                address.getHostAddress() + "; widen the range, in the firewall too";
        }
        catch (final SocketException ex)
        {
            return "cannot receive on " + address.getHostAddress() + ": " + ex.getMessage() +
                "; configure an address of this host";
        }
    }

    @Override
    public synchronized void freeManagedPort(final InetSocketAddress bindAddress)
    {
        final PortClaim claim = claims.remove(bindAddress);
        if (null != claim)
        {
            claim.close();
        }
    }
}
