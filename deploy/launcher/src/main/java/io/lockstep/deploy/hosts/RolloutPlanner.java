package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.HostState.Stage;
import io.lockstep.deploy.process.CommandFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides whether {@code cluster apply} may begin, and in which order it changes the hosts. It does no I/O. */
final class RolloutPlanner
{
    /** A gateway reads tables that the bridge of its release creates. A rollback takes the opposite order. */
    private static final List<Role> UPGRADE_ORDER =
        List.of(Role.NODE, Role.BRIDGE, Role.GATEWAY, Role.FEED, Role.STANDBY);

    private final ClusterDescription cluster;
    private final List<HostState> states;
    private final ClusterHealth health;

    /**
     * The hosts to change, in three phases. Only the hosts of the second phase have processes that are serving.
     *
     * @param first nodes that the quorum lacks. They start without a check.
     * @param inTurn changed one at a time. Each needs a quorum beforehand, and must be ready before the next begins.
     * @param last new hosts, which the others' firewalls admit by then.
     * @param incoming nodes at a new address. They cannot be ready before their peers are changed.
     */
    record Plan(List<HostState> first, List<HostState> inTurn, List<HostState> last, List<String> incoming)
    {
        List<HostState> all()
        {
            return Stream.of(first, inTurn, last).flatMap(List::stream).toList();
        }
    }

    /** @param states of all hosts, nodes first. */
    RolloutPlanner(final ClusterDescription cluster, final List<HostState> states, final ClusterHealth health)
    {
        this.cluster = cluster;
        this.states = states;
        this.health = health;
    }

    /** @throws CommandFailure if the change is not safe now. */
    Plan plan()
    {
        final List<String> incoming = incoming();
        final List<HostState> first = new ArrayList<>();
        final List<HostState> inTurn = new ArrayList<>();
        final List<HostState> last = new ArrayList<>();
        for (final HostState state : pending(!incoming.isEmpty()))
        {
            final boolean isBrokenByApply = Stage.UNFINISHED == state.stage() && health.has(nodeOn(state.host()));
            if (isNode(state) && (isNew(state) || isBrokenByApply || incoming.contains(state.host())))
            {
                first.add(state);
            }
            else
            {
                (isNew(state) ? last : inTurn).add(state);
            }
        }
        final List<String> exempt = Stream.concat(first.stream().map(HostState::host), incoming.stream()).toList();
        final String down = health.describe((fault) -> fault.isNode() && !exempt.contains(fault.host()));
        if (!down.isEmpty() && !isFirstInstall())
        {
            throw new CommandFailure("no host was changed, because a restart could end the quorum. Not ready: " + down +
                ". Repair that first. If it runs, check that --operator admits this machine");
        }
        if (inTurn.stream().anyMatch(this::switchesTunnel))
        {
            throw new CommandFailure("no host was changed, because hosts with and without WireGuard cannot reach " +
                "each other. Stop the exchange, and run each bundle on its host");
        }
        return new Plan(first, inTurn, last, incoming);
    }

    /** The leader may change at any time, so it is looked up before each host. It goes after the other nodes. */
    static HostState next(final List<HostState> left, final ClusterDescription cluster, final String leader)
    {
        final boolean yields = left.size() > 1 && left.get(0).host().equals(leader) &&
            cluster.hosts(Role.NODE).contains(left.get(1).host());
        return left.get(yields ? 1 : 0);
    }

    /** Within a role, a host that is not ready goes first, so that the last one that serves is not stopped. */
    private List<HostState> pending(final boolean hasIncoming)
    {
        final boolean goesBack = states.stream().anyMatch(HostState::goesBack);
        return states.stream().filter((state) -> Stage.CURRENT != state.stage()).sorted(Comparator
            .comparing((final HostState state) -> hasIncoming && isNode(state))
            .thenComparing((state) -> goesBack ? -rank(state) : rank(state))
            .thenComparing((state) -> !hasFault(state))).toList();
    }

    /** A host with several roles is ranked by its first role. */
    private int rank(final HostState state)
    {
        return cluster.roles(state.host()).stream().mapToInt(UPGRADE_ORDER::indexOf).min().orElseThrow();
    }

    private List<String> incoming()
    {
        final List<String> nodes = cluster.hosts(Role.NODE);
        return IntStream.range(0, nodes.size()).filter((id) -> health.has(nodeOn(nodes.get(id))) &&
            states.stream().filter(this::isNode).map(HostState::installed).anyMatch((it) -> hasOtherAddress(it, id)))
            .mapToObj(nodes::get).toList();
    }

    private boolean hasOtherAddress(final ClusterDescription installed, final int id)
    {
        final List<String> nodes = installed.hosts(Role.NODE);
        return id < nodes.size() &&
            !installed.address(nodes.get(id)).equals(cluster.address(cluster.hosts(Role.NODE).get(id)));
    }

    private boolean isNew(final HostState state)
    {
        return hasFault(state) && (Stage.NEW == state.stage() || isFirstInstall());
    }

    private boolean isFirstInstall()
    {
        return !health.hasGenesis() && states.stream().noneMatch(this::mayServeUnseen) &&
            states.stream().anyMatch((state) -> isNode(state) && Stage.NEW == state.stage());
    }

    /**
     * Whether a running node may be serving although it does not answer. A firewall may drop this machine's requests,
     * so silence does not prove that there was no genesis.
     */
    private boolean mayServeUnseen(final HostState state)
    {
        return state.runsNode() && Stage.NEW != state.stage() &&
            health.has(nodeOn(state.host()).and((fault) -> !fault.hasAnswered()));
    }

    private boolean switchesTunnel(final HostState state)
    {
        return !state.installed().values().isEmpty() &&
            state.installed().tunnels().isEmpty() != cluster.tunnels().isEmpty();
    }

    private boolean isNode(final HostState state)
    {
        return cluster.hosts(Role.NODE).contains(state.host());
    }

    /**
     * On a node's host, only a fault of the node counts. Another process's fault must not let a serving node restart
     * without the quorum check.
     */
    private boolean hasFault(final HostState state)
    {
        return health.has(isNode(state) ? nodeOn(state.host()) : (fault) -> fault.host().equals(state.host()));
    }

    private static Predicate<ClusterHealth.Fault> nodeOn(final String host)
    {
        return (fault) -> fault.isNode() && fault.host().equals(host);
    }
}
