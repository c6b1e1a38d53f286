package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A Linux bridge without a route out, and a network namespace for each host. Use it only under {@link
 * NamespaceIsolation}: it undoes nothing, and relies on the namespaces ending with the process. Not thread-safe.
 */
public final class TestNetwork
{
    /** Address prefix of the private network. */
    public static final String SUBNET = "10.111.0.";
    /** The address of this process, which runs the clients and the stores. */
    static final String CLIENT = SUBNET + 254;

    private static final String BRIDGE = "lockstep";
    private static final String FAULTS = "ip faults";
    private static final String NOISE = "ip noise";
    /** The delay of one link. A packet between two nodes crosses two links. */
    private static final String LINK_DELAY_MS = "1";
    private static final int NOISE_PERCENT = 1;

    private final CommandRunner commands;
    private final List<String> hosts;
    private boolean hasDelayLines;
    private boolean isSlow;

    /** @param hosts the nodes first. They get the addresses from 1 on. */
    TestNetwork(final CommandRunner commands, final List<String> hosts)
    {
        this.commands = commands;
        this.hosts = hosts;
    }

    /** Also gives this mount namespace its own {@code /run} and {@code /dev/shm}. */
    void create(final int mtu)
    {
        commands.run("sh", "-ec", """
            mount -t tmpfs tmpfs /run
            mount -t tmpfs tmpfs /dev/shm
            ip link set lo up
            ip link add %1$s address 02:00:00:00:00:fe type bridge
            ip addr add %2$s/24 dev %1$s
            ip link set %1$s up""".formatted(BRIDGE, CLIENT));
        hosts.forEach((host) -> commands.run("sh", "-ec", """
            ip netns add %1$s
            ip link add %1$s mtu %2$d type veth peer name eth0 mtu %2$d netns %1$s
            ip link set %1$s master %3$s up
            ip -n %1$s addr add %4$s/24 dev eth0
            ip -n %1$s link set eth0 up
            ip -n %1$s link set lo up""".formatted(host, mtu, BRIDGE, address(host))));
    }

    String address(final String host)
    {
        return SUBNET + (hosts.indexOf(host) + 1);
    }

    static String namespace(final String host)
    {
        return "/run/netns/" + host;
    }

    /** The wrapper command that starts a process in a host's network namespace. */
    static List<String> starter(final String host)
    {
        return List.of("nsenter", "--net=" + namespace(host));
    }

    /** All packets from and to the host vanish. */
    void unplug(final String host)
    {
        commands.run("ip", "link", "set", host, "nomaster");
    }

    void plug(final String host)
    {
        final boolean isDelayed = isSlow && hosts.indexOf(host) < Topology.NODES.size();
        commands.run("ip", "link", "set", host, "master", isDelayed ? host + "-side" : BRIDGE);
    }

    /** Silently drops {@code percent} of the packets that arrive at {@code node} from the {@code senders}. */
    public void dropPackets(final int node, final List<Integer> senders, final int percent)
    {
        drop(FAULTS, node, senders, percent);
    }

    private void drop(final String table, final int node, final List<Integer> senders, final int percent)
    {
        nft(Instance.node(node), senders.stream().map((sender) -> "ip saddr " + address(Instance.node(sender)) +
            (percent < 100 ? " numgen random mod 100 < " + percent : "") + " drop; ").collect(Collectors.joining(
            "", "table " + table + " { chain arrivals { type filter hook prerouting priority -300; ", "}; }")));
    }

    /** Undoes {@link #dropPackets} at these nodes. */
    public void heal(final List<Integer> nodes)
    {
        nodes.forEach((node) -> deleteTable(FAULTS, node));
    }

    private void deleteTable(final String table, final int node)
    {
        // Adding the table first makes its deletion succeed if there was none.
        nft(Instance.node(node), "add table " + table + "; delete table " + table);
    }

    void nft(final String host, final String rules)
    {
        commands.run("nsenter", "--net=" + namespace(host), "nft", rules);
    }

    /** While it is on, packets between nodes take 2 ms each way, and 1 % of them are lost. */
    public void setSlow(final boolean isOn)
    {
        if (isOn == isSlow)
        {
            return;
        }
        isSlow = isOn;
        for (final int node : Topology.NODES)
        {
            if (!hasDelayLines)
            {
                addDelayLine(Instance.node(node));
            }
            plug(Instance.node(node));
            deleteTable(NOISE, node);
            if (isOn)
            {
                drop(NOISE, node, Topology.NODES, NOISE_PERCENT);
            }
        }
        hasDelayLines = true;
    }

    /** Links a side bridge to the main one through VDE's wirefilter, because not every kernel has netem. */
    private void addDelayLine(final String host)
    {
        commands.run("sh", "-ec", """
            ip link add %1$s-side type bridge
            ip link set %1$s-side up
            ip tuntap add %1$s-a mode tap
            ip tuntap add %1$s-b mode tap
            ip link set %1$s-a master %1$s-side up
            ip link set %1$s-b master %2$s up
            vde_switch --daemon --hub --tap %1$s-a --sock /run/%1$s-hub""".formatted(host, BRIDGE));
        commands.start(List.of("wirefilter", "-v", "/run/" + host + "-hub:tap://" + host + "-b", "-d", LINK_DELAY_MS));
    }
}
