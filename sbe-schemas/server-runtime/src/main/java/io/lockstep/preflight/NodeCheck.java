package io.lockstep.preflight;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.net.PortClaim;
import io.lockstep.net.ReplyPortAllocator;
import io.lockstep.net.ReplyPorts;
import io.lockstep.net.UdpSettings;
import io.lockstep.settings.Endpoint;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import static io.lockstep.preflight.CheckResult.Level.FAILED;
import static io.lockstep.preflight.CheckResult.Level.NOT_CHECKED;
import static io.lockstep.preflight.CheckResult.Level.OK;
import static io.lockstep.preflight.CheckResult.Level.WARNING;

/** Checks the path to one node and back: its ports, the reply ports, the MTU, the keys and the clock. */
final class NodeCheck
{
    private static final String UDP = "udp";
    private static final String MTU = "mtu";
    private static final String CLOCK = "clock";
    private static final int ARCHIVE_STREAM_ID = AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT;
    /** Aeron Cluster's defaults, which the nodes use. */
    private static final int INGRESS_STREAM_ID = 101;
    private static final int CONSENSUS_STREAM_ID = 108;
    private static final long MAX_CLOCK_OFFSET_MS = 1_000;
    private static final int IPV4_AND_UDP_BYTES = 28;
    private static final int IPV6_AND_UDP_BYTES = 48;
    private static final int DATAGRAM_STEP_BYTES = 32;

    private final List<CheckResult> findings = new ArrayList<>();
    private final ProcessPlan plan;
    private final ProcessPlan.Node node;
    private final int timeoutMs;
    private boolean isReady;

    private NodeCheck(final ProcessPlan plan, final ProcessPlan.Node node, final int timeoutMs)
    {
        this.plan = plan;
        this.node = node;
        this.timeoutMs = timeoutMs;
    }

    /**
     * @param logons the keys to try; empty if none is usable, or if the node cannot reach this process's address.
     * @param timeoutMs of each probe.
     */
    static List<CheckResult> check(
        final ProcessPlan plan, final ProcessPlan.Node node, final List<KeyCheck> logons, final int timeoutMs)
    {
        final NodeCheck check = new NodeCheck(plan, node, timeoutMs);
        check.checkAll(logons);
        return check.findings;
    }

    private void checkAll(final List<KeyCheck> logons)
    {
        final String host = node.archive().host();
        final InetAddress address = NameCheck.resolve(host);
        if (null == address)
        {
            findings.add(NOT_CHECKED.of(NameCheck.TOPIC, host + " does not resolve here; add it to DNS or /etc/hosts"));
            return;
        }
        // Query the status first: only a node that was ready before the probe must answer it.
        final StatusProbe status = StatusProbe.ask(node.status(), timeoutMs);
        isReady = null != status && status.isReady();
        final InetSocketAddress archive = new InetSocketAddress(address, node.archive().port());
        final boolean hasArchive =
            PortProbe.isAnswered(archive, ARCHIVE_STREAM_ID, PortProbe.SHORTEST_BYTES, timeoutMs);
        if (null == status && !hasArchive)
        {
            final String ip = address.getHostAddress();
            findings.add(NOT_CHECKED.of(UDP, host + (host.equals(ip) ? "" : " (" + ip + ")") +
                " answers on neither UDP " + archive.getPort() + " nor TCP " + node.status().port() +
                "; start it, or open its firewall to " + plan.host()));
            return;
        }
        addPort("archive", node.archive(), hasArchive);
        checkPort("ingress", node.ingress(), INGRESS_STREAM_ID);
        checkPort("consensus", node.consensus(), CONSENSUS_STREAM_ID);
        if (hasArchive)
        {
            checkMtu(archive);
            checkReplies(archive, logons);
        }
        findings.add(clock(node, status, plan.host()));
    }

    /**
     * Call this after an unanswered probe, because a node that is starting or stopping looks the same as a firewall.
     */
    private boolean hasStayedReady()
    {
        final StatusProbe status = isReady ? StatusProbe.ask(node.status(), timeoutMs) : null;
        isReady = null != status && status.isReady();
        return isReady;
    }

    private void checkPort(final String kind, final Endpoint port, final int streamId)
    {
        if (null != port)
        {
            final InetSocketAddress target = port.resolve().get(0);
            addPort(kind, port, !target.isUnresolved() &&
                PortProbe.isAnswered(target, streamId, PortProbe.SHORTEST_BYTES, timeoutMs));
        }
    }

    private void addPort(final String kind, final Endpoint port, final boolean isAnswered)
    {
        final String name = "the " + kind + " port " + port;
        final String cure = "open UDP " + port.port() + " on " + port.host() + " to " + plan.host();
        if (isAnswered)
        {
            findings.add(OK.of(UDP, name + " answers"));
        }
        else
        {
            findings.add(hasStayedReady() ?
                FAILED.of(UDP, name + " does not answer, though its node is ready; " + cure + ", and allow replies") :
                NOT_CHECKED.of(UDP, name + " does not answer, and its node may not be ready; if it is, " + cure));
        }
    }

    private void checkMtu(final InetSocketAddress archive)
    {
        final int datagramBytes = plan.udp().datagramBytes();
        final int headerBytes = archive.getAddress() instanceof Inet6Address ? IPV6_AND_UDP_BYTES : IPV4_AND_UDP_BYTES;
        final boolean arrives = PortProbe.isAnswered(archive, ARCHIVE_STREAM_ID, datagramBytes, timeoutMs);
        final int mtu = PathMtu.to(archive);
        final String datagrams = "datagrams of " + datagramBytes + " bytes to " + node.archive();
        final int fitting = Math.max(UdpSettings.MIN_DATAGRAM_BYTES,
            mtu - headerBytes < datagramBytes ? (mtu - headerBytes) & -DATAGRAM_STEP_BYTES : 0);
        final String cure = (fitting < datagramBytes && fitting + headerBytes <= mtu ?
            "set " + UdpSettings.DATAGRAM_BYTES + "=" + fitting + " for every process, or " : "") +
            "raise the path's MTU to " + (datagramBytes + headerBytes);
        if (!arrives)
        {
            findings.add(hasStayedReady() ? FAILED.of(MTU, datagrams + " are lost, though short ones arrive; " + cure) :
                NOT_CHECKED.of(MTU, datagrams + " are not answered, and the node may not be ready; if it is, " + cure));
        }
        else
        {
            findings.add(datagramBytes + headerBytes <= mtu ? OK.of(MTU, datagrams + " arrive") :
                WARNING.of(MTU, datagrams + " are fragmented, because the path's MTU is " + mtu + "; " + cure));
        }
    }

    /** Tries both ends of the range, because a firewall may open only a part of it. */
    private void checkReplies(final InetSocketAddress archive, final List<KeyCheck> logons)
    {
        final InetAddress own = NameCheck.resolve(plan.host());
        if (logons.isEmpty() || null == own)
        {
            findings.add(NOT_CHECKED.of(UDP, "replies from " + node.archive() + " need a usable name and key"));
            return;
        }
        try
        {
            for (int i = 0; i < Math.max(2, logons.size()); i++)
            {
                final KeyCheck key = logons.get(i % logons.size());
                final LogonProbe.Result result = logOn(archive, own, key, 0 == i % 2);
                if (LogonProbe.Result.NO_REPLY == result)
                {
                    findings.add(noReply(own));
                    return;
                }
                if (i < logons.size())
                {
                    addKey(key, result);
                }
            }
            findings.add(OK.of(UDP, "replies from " + node.archive() + " arrive on " + replyPorts(own)));
        }
        catch (final IOException ex)
        {
            findings.add(FAILED.of(UDP, "replies from " + node.archive() + ": " + ex.getMessage()));
        }
    }

    private CheckResult noReply(final InetAddress own)
    {
        final String replies = "replies from " + node.archive();
        final String cure = " on " + plan.host() + " to the nodes";
        return hasStayedReady() ?
            FAILED.of(UDP, replies + " do not arrive on all of " + replyPorts(own) +
                ", so elections, replays and sessions would hang; open them" + cure) :
            NOT_CHECKED.of(UDP, replies + " have not arrived, and the node may not be ready; if it is, open " +
                replyPorts(own) + cure);
    }

    private String replyPorts(final InetAddress own)
    {
        final ReplyPorts range = plan.udp().replyPorts();
        return own.isLoopbackAddress() ? "loopback" :
            (range.isEphemeralOn(own) ? "the ephemeral UDP ports" : "UDP " + range) +
            " (" + UdpSettings.REPLY_PORTS + ")";
    }

    private LogonProbe.Result logOn(
        final InetSocketAddress archive, final InetAddress own, final KeyCheck key, final boolean isFromFirst)
        throws IOException
    {
        final ReplyPorts range = plan.udp().replyPorts();
        if (range.isEphemeralOn(own))
        {
            return LogonProbe.run(archive, new InetSocketAddress(own, 0), key.credentials(), timeoutMs);
        }
        for (int i = 0; i < range.count(); i++)
        {
            final int port = isFromFirst ? range.first() + i : range.last() - i;
            try (PortClaim claim = plan.udp().fixedPorts().contains(port) ? null : PortClaim.tryClaim(own, port))
            {
                if (null != claim)
                {
                    return LogonProbe.run(archive, new InetSocketAddress(own, port), key.credentials(), timeoutMs);
                }
            }
        }
        throw new IOException(ReplyPortAllocator.whyNoPort(range, own));
    }

    private void addKey(final KeyCheck key, final LogonProbe.Result result)
    {
        final String principal = new String(key.credentials().encodedCredentials(), StandardCharsets.US_ASCII);
        final String subject = "the key of " + principal + " in " + key.source().file();
        findings.add(switch (result)
        {
            case ACCEPTED -> OK.of(KeyCheck.TOPIC, node.archive() + " accepts " + subject);
            case REJECTED -> FAILED.of(KeyCheck.TOPIC, node.archive() + " rejects " + subject + "; make it match " +
                "principal." + principal + ".secret in that node's principals.file, which a node reads at its start");
            default -> NOT_CHECKED.of(KeyCheck.TOPIC, node.archive() + " did not finish a logon with " + subject);
        });
    }

    /** @param status null if the node's status port did not answer. */
    static CheckResult clock(final ProcessPlan.Node node, final StatusProbe status, final String ownHost)
    {
        if (null == status)
        {
            return NOT_CHECKED.of(CLOCK, "the status port " + node.status() + " does not answer; open TCP " +
                node.status().port() + " to " + ownHost + ", and check http.host and http.port of that node");
        }
        if (Math.abs(status.aheadMs()) >= MAX_CLOCK_OFFSET_MS)
        {
            return FAILED.of(CLOCK, "the clock of " + node.status().host() + " is more than " +
                Math.abs(status.aheadMs()) / 1_000 + " s " + (status.aheadMs() > 0 ? "ahead of" : "behind") +
                " this host's; synchronise both, with chrony or systemd-timesyncd");
        }
        return OK.of(CLOCK, "the clock of " + node.status() + " is within 2 s of this host's");
    }
}
