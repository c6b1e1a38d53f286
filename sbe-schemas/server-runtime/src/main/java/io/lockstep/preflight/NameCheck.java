package io.lockstep.preflight;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static io.lockstep.preflight.CheckResult.Level.FAILED;
import static io.lockstep.preflight.CheckResult.Level.FATAL;
import static io.lockstep.preflight.CheckResult.Level.OK;

/** Checks that the process's own name gives an address of this host that the nodes can reach. */
final class NameCheck
{
    static final String TOPIC = "names";

    /** Bounds the delay of a start by a slow name server. */
    private static final long LOOKUP_TIMEOUT_MS = 1_000;

    private NameCheck()
    {
    }

    static CheckResult check(final ProcessPlan plan)
    {
        final InetAddress own = resolve(plan.host());
        if (null == own)
        {
            return FAILED.of(TOPIC, plan.host() + " does not resolve here; add it to DNS or /etc/hosts, or correct " +
                plan.hostKey());
        }
        final boolean isNode = ProcessPlan.Role.NODE == plan.role();
        final boolean isLiteral = plan.host().equals(own.getHostAddress());
        final String subject = plan.host() + (isLiteral ? "" : " resolves to " + own.getHostAddress() + " here");
        final String cure = "put this host's address on the nodes' network into " + plan.hostKey();
        if (own.isLoopbackAddress() && hasRemoteNode(plan.nodes()))
        {
            final String nodes = isNode ? "the other nodes" : "the nodes";
            final String cause =
                subject + (isLiteral ? " is a loopback address" : "") + ", which " + nodes + " cannot reach; ";
            return FATAL.of(TOPIC, cause + (isLiteral || "localhost".equals(plan.host()) ? cure :
                "remove " + plan.host() + " from the line " + own.getHostAddress() + " of /etc/hosts, or " + cure));
        }
        if (!canBind(own))
        {
            // Not fatal, because a tunnel's interface may come up after this process.
            return FAILED.of(TOPIC, subject + (isLiteral ? "" : ", which") + " is not an address of this host; " +
                "bring up its interface, or " + (isNode ? "correct node.id or " + plan.hostKey() : cure));
        }
        return OK.of(TOPIC, subject + (isLiteral ? "" : ", which") + " is an address of this host");
    }

    /** Returns null if the name does not resolve. */
    static InetAddress resolve(final String host)
    {
        try
        {
            return InetAddress.getByName(host);
        }
        catch (final UnknownHostException ex)
        {
            return null;
        }
    }

    /** A node on another address of this host can reach loopback. */
    private static boolean hasRemoteNode(final List<ProcessPlan.Node> nodes)
    {
        final List<CompletableFuture<InetAddress>> lookups = nodes.stream()
            .map((node) -> Preflight.inBackground(() -> resolve(node.archive().host()))
            .completeOnTimeout(null, LOOKUP_TIMEOUT_MS, TimeUnit.MILLISECONDS)).toList();
        return lookups.stream().map(CompletableFuture::join).filter(Objects::nonNull).anyMatch(NameCheck::isRemote);
    }

    private static boolean isRemote(final InetAddress address)
    {
        try
        {
            return !address.isLoopbackAddress() && !address.isAnyLocalAddress() &&
                null == NetworkInterface.getByInetAddress(address);
        }
        catch (final SocketException ex)
        {
            return false;
        }
    }

    private static boolean canBind(final InetAddress address)
    {
        try
        {
            new DatagramSocket(0, address).close();
            return true;
        }
        catch (final SocketException ex)
        {
            return false;
        }
    }
}
