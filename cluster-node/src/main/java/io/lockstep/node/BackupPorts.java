package io.lockstep.node;

import io.lockstep.net.PortClaim;
import io.lockstep.net.ReplyPortAllocator;
import io.lockstep.net.ReplyPorts;
import io.lockstep.net.UdpSettings;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;

/**
 * The ports of a backup, which acts as an extra member. It binds a member's archive and consensus ports, and the nodes
 * answer on the consensus port. Both are therefore taken from the range of reply ports, which the firewall opens.
 */
final class BackupPorts implements AutoCloseable
{
    private static final int ARCHIVE_OFFSET = 1;
    private static final int CONSENSUS_OFFSET = 3;

    private final NodeConfiguration.Member member;
    private PortClaim archive;
    private PortClaim consensus;

    BackupPorts(final String host, final UdpSettings udp) throws IOException
    {
        final InetAddress address = InetAddress.getByName(host);
        member = new NodeConfiguration.Member(
            host, udp.replyPorts().isEphemeralOn(address) ? NodeBackup.findPorts(host) : claimBasePort(address, udp));
    }

    private int claimBasePort(final InetAddress address, final UdpSettings udp) throws BindException
    {
        final ReplyPorts range = udp.replyPorts();
        for (int base = range.first() - ARCHIVE_OFFSET; base + CONSENSUS_OFFSET <= range.last(); base++)
        {
            archive = tryClaim(address, base + ARCHIVE_OFFSET, udp);
            consensus = tryClaim(address, base + CONSENSUS_OFFSET, udp);
            if (null != archive && null != consensus)
            {
                return base;
            }
            close();
        }
        throw new BindException(ReplyPortAllocator.whyNoPort(range, address));
    }

    private static PortClaim tryClaim(final InetAddress address, final int port, final UdpSettings udp)
    {
        return udp.fixedPorts().contains(port) ? null : PortClaim.tryClaim(address, port);
    }

    NodeConfiguration.Member member()
    {
        return member;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(archive, consensus);
    }
}
