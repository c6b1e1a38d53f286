package io.lockstep.net;

import io.aeron.driver.MediaDriver;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.settings.Setting;
import io.lockstep.settings.SettingValues;
import io.lockstep.settings.Settings;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How the media driver of a server or an operator's tool uses UDP, and how long it waits for its clients.
 *
 * @param datagramBytes Aeron's MTU: the longest UDP payload.
 * @param fixedPorts configured ports, which are not used as reply ports even if they lie in the range.
 * @param pauseLimitMs the longest pause of the process after which the driver and its clients go on.
 */
public record UdpSettings(ReplyPorts replyPorts, int datagramBytes, Set<Integer> fixedPorts, long pauseLimitMs)
{
    public static final String PAUSE_LIMIT = "pause.limit.ms";
    public static final String REPLY_PORTS = "reply.ports";
    public static final String DATAGRAM_BYTES = "datagram.bytes";
    /** Fits WireGuard's MTU of 1,420, with the headers of UDP and IPv4. */
    public static final int MIN_DATAGRAM_BYTES = 1_376;
    public static final UdpSettings DEFAULT = new UdpSettings(ReplyPorts.EPHEMERAL, 1_408, Set.of());

    /** Aeron's default. */
    private static final long DEFAULT_PAUSE_LIMIT_MS = 10_000;
    private static final long MAX_PAUSE_LIMIT_MS = 600_000;
    private static final int MAX_DATAGRAM_BYTES = 65_504;
    private static final int DATAGRAM_STEP_BYTES = 32;
    /** A node's ports run from its archive port to its status port. */
    private static final int NODE_PORT_COUNT = 6;

    public UdpSettings(final ReplyPorts replyPorts, final int datagramBytes, final Set<Integer> fixedPorts)
    {
        this(replyPorts, datagramBytes, fixedPorts, DEFAULT_PAUSE_LIMIT_MS);
    }

    /** The configuration keys, which are the same for every process. */
    public static final class Keys
    {
        private final Setting<Long> datagramBytes;
        private final Setting<ReplyPorts> replyPorts;
        private final Setting<Long> pauseLimit;

        public Keys(final Settings keys)
        {
            datagramBytes = keys.add(DATAGRAM_BYTES, datagramRule(), Integer.toString(DEFAULT.datagramBytes),
                "Aeron's MTU: 1408 fits Ethernet; 1376 fits WireGuard; 8192 fits jumbo frames and processes that " +
                "share a machine, and raises throughput");
            replyPorts = keys.add(REPLY_PORTS, ReplyPorts.rule(), DEFAULT.replyPorts.toString(),
                "UDP ports on which the nodes answer this process; open them to the nodes. Bundles set " +
                ReplyPorts.STANDARD + ", which the processes of a host share. On loopback, ephemeral ports are used");
            pauseLimit = keys.add(PAUSE_LIMIT, Rule.number(DEFAULT_PAUSE_LIMIT_MS, MAX_PAUSE_LIMIT_MS, "milliseconds"),
                Long.toString(DEFAULT_PAUSE_LIMIT_MS),
                "Aeron's liveness timeout inside this process; set it a few seconds above the longest pause that " +
                "the process must survive, such as a virtual machine's");
        }

        public UdpSettings of(final SettingValues values)
        {
            return new UdpSettings(
                values.get(replyPorts), values.getInt(datagramBytes), Set.of(), values.get(pauseLimit));
        }
    }

    /** Accepts the values of {@link #DATAGRAM_BYTES}. */
    public static Rule<Long> datagramRule()
    {
        final Rule<Long> number = Rule.number(MIN_DATAGRAM_BYTES, MAX_DATAGRAM_BYTES, "bytes");
        return Rule.of(
            "a multiple of " + DATAGRAM_STEP_BYTES + " from " + MIN_DATAGRAM_BYTES + " to " + MAX_DATAGRAM_BYTES,
            (text) ->
            {
                final Long bytes = number.parse(text);
                return null == bytes || 0 != bytes % DATAGRAM_STEP_BYTES ? null : bytes;
            });
    }

    /** Returns a copy with more fixed ports. */
    public UdpSettings avoiding(final int... ports)
    {
        return new UdpSettings(replyPorts, datagramBytes,
            IntStream.concat(fixedPorts.stream().mapToInt(Integer::intValue), IntStream.of(ports))
            .boxed().collect(Collectors.toUnmodifiableSet()), pauseLimitMs);
    }

    /** Returns a copy that leaves the nodes' ports free, since a node may share the host and start later. */
    public UdpSettings avoidingNodes(final List<Endpoint> archives)
    {
        return avoiding(archives.stream()
            .flatMapToInt((archive) -> IntStream.range(archive.port(), archive.port() + NODE_PORT_COUNT)).toArray());
    }

    public ReplyPortAllocator newPortAllocator()
    {
        return new ReplyPortAllocator(replyPorts, fixedPorts);
    }

    /** Applies the settings to a driver, and returns its context. */
    public MediaDriver.Context configure(final MediaDriver.Context context)
    {
        if (pauseLimitMs > DEFAULT_PAUSE_LIMIT_MS)
        {
            // The driver must not unblock the publication of a client that is only paused.
            final long limitNs = TimeUnit.MILLISECONDS.toNanos(pauseLimitMs);
            context.clientLivenessTimeoutNs(limitNs).publicationUnblockTimeoutNs(limitNs + limitNs / 2)
                .driverTimeoutMs(pauseLimitMs);
        }
        return context.mtuLength(datagramBytes).receiverPortManager(newPortAllocator());
    }
}
