package io.lockstep.net;

import io.lockstep.settings.Rule;

import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The UDP ports on which a process receives what it asked a node for: responses, replays and replication. A node sends
 * these from another socket than the one that was asked, so a stateful firewall does not see them as replies.
 *
 * @param first the lowest port.
 * @param last the highest port, inclusive.
 */
public record ReplyPorts(int first, int last)
{
    /** Shared by all processes of a host. It lies below Linux's ephemeral ports, which start at 32768. */
    public static final ReplyPorts STANDARD = new ReplyPorts(20_400, 20_463);
    /**
     * The kernel chooses the port. This is the default, because a firewall set up for 0.6.0 opens only ephemeral ports.
     */
    public static final ReplyPorts EPHEMERAL = new ReplyPorts(0, 0);

    /** With fewer, a single node can run out of ports while it replicates and both peers replicate from it. */
    private static final int MIN_COUNT = 16;
    private static final int MIN_PORT = 1_024;
    private static final int MAX_PORT = 65_535;
    private static final String EPHEMERAL_WORD = "ephemeral";
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5}) *- *(\\d{1,5})");

    /** Accepts {@code ephemeral} and {@code first-last}. */
    public static Rule<ReplyPorts> rule()
    {
        return Rule.of(
            EPHEMERAL_WORD + ", or first-last with at least " + MIN_COUNT + " ports from " + MIN_PORT + " to " +
            MAX_PORT, ReplyPorts::parse);
    }

    private static ReplyPorts parse(final String text)
    {
        final Matcher range = RANGE.matcher(text);
        if (!range.matches())
        {
            return EPHEMERAL_WORD.equals(text) ? EPHEMERAL : null;
        }
        final ReplyPorts ports = new ReplyPorts(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)));
        return ports.first >= MIN_PORT && ports.last <= MAX_PORT && ports.count() >= MIN_COUNT ? ports : null;
    }

    /**
     * Whether the kernel chooses the port. It always does on loopback, which has no firewall and is shared by many
     * instances.
     */
    public boolean isEphemeralOn(final InetAddress address)
    {
        return equals(EPHEMERAL) || address.isLoopbackAddress();
    }

    public int count()
    {
        return last - first + 1;
    }

    /** The range as a configuration file and nftables write it. */
    @Override
    public String toString()
    {
        return equals(EPHEMERAL) ? EPHEMERAL_WORD : first + "-" + last;
    }
}
