package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Joins a host without ending the cluster's quorum. Before a running node restarts, both others must be ready, and one
 * of them must lead. Afterwards it waits until the host's processes are ready. Not thread-safe.
 */
public final class GuardedJoiner
{
    /** A new process may need a host that has not joined yet, or hours to copy the data. */
    private static final long FIRST_START_WAIT_MS = 60_000;

    private final HostSystem system;
    private final Bundle bundle;
    private final ClusterWatcher watcher;
    private final Consumer<String> out;
    private final HostJoiner joiner;
    private final String host;

    public GuardedJoiner(final HostSystem system, final Bundle bundle, final Consumer<String> out)
    {
        this(system, bundle, ClusterWatcher.of(ClusterProcess.of(bundle.cluster()).stream()
            .filter((process) -> Role.NODE == process.role() || bundle.host().equals(process.host())).toList(), out),
            out);
    }

    GuardedJoiner(
        final HostSystem system, final Bundle bundle, final ClusterWatcher watcher, final Consumer<String> out)
    {
        this.system = system;
        this.bundle = bundle;
        this.watcher = watcher;
        this.out = out;
        this.joiner = new HostJoiner(system, bundle, out);
        this.host = bundle.host();
    }

    /** How a bundle is run. */
    public enum Mode
    {
        GUARDED,
        /** It restarts a node whatever the others do. */
        FORCED,
        /** It starts and restarts no process. */
        HELD
    }

    /** The checks that must precede the installation of another package, which replaces a running node's jars. */
    public void prepareForPackage(final Release release, final Mode mode)
    {
        if (release.lacksALevel() && Files.exists(at(HostFiles.IDENTITY)))
        {
            requireLevel(release, mode);
        }
        if (Mode.GUARDED == mode && bundle.roles().contains(Role.NODE) && joiner.isRunning(Role.NODE))
        {
            releaseNode();
        }
    }

    /**
     * @return the processes that were started, but are not ready yet; empty if there is none.
     * @throws CommandFailure if the quorum forbids the restart, or a process that was ready is no longer.
     */
    public String join(final Mode mode)
    {
        new JoinGuard(system, bundle).check();
        if (Mode.HELD == mode)
        {
            joiner.install();
            return "";
        }
        if (Mode.GUARDED == mode && bundle.roles().contains(Role.NODE) && joiner.wouldRestart(Role.NODE))
        {
            releaseNode();
        }
        final List<Role> serving = new ArrayList<>(bundle.roles().stream().filter(joiner::isRunning).toList());
        if (!serving.isEmpty())
        {
            watcher.poll().faults().stream().filter((fault) -> host.equals(fault.host()))
                .forEach((fault) -> serving.remove(fault.role()));
        }
        joiner.install();
        final List<Role> started = joiner.start();
        serving.retainAll(started);
        return started.isEmpty() ? "" : awaitReady(started, Mode.FORCED == mode ? List.of() : serving);
    }

    public boolean hasChanged()
    {
        return joiner.hasChanged();
    }

    private void requireLevel(final Release release, final Mode mode)
    {
        final long level = watcher.await(ClusterWatcher.GRACE_MS,
            (health) -> ClusterHealth.UNKNOWN == health.featureLevel() ? "a node's answer" : "").featureLevel();
        if (!release.objectionTo(level).isEmpty())
        {
            throw new CommandFailure(release.objectionTo(level) + ". Nothing was changed");
        }
        if (ClusterHealth.UNKNOWN == level && Mode.GUARDED == mode)
        {
            throw new CommandFailure("release " + release.version() + " cannot run every feature level, and no node " +
                "reports the exchange's. If it was not raised since the upgrade, add --force. Nothing was changed");
        }
    }

    private void releaseNode()
    {
        final List<String> replaced = replacedPeer();
        final List<String> exempt = new ArrayList<>(replaced);
        exempt.add(host);
        final List<ClusterHealth> polls = new ArrayList<>();
        final ClusterHealth health = watcher.await(ClusterWatcher.GRACE_MS, (poll) ->
        {
            polls.add(poll);
            return poll.missingForQuorum(exempt);
        });
        final String missing = health.missingForQuorum(exempt);
        if (!missing.isEmpty())
        {
            if (!polls.stream().allMatch(this::servesNobody))
            {
                throw new CommandFailure("this bundle restarts the node, which would end the quorum; the cluster " +
                    "lacks " + missing + ". Repair that first, or add --force to stop trading until this node is " +
                    "back. No setting was changed");
            }
            out.accept("the cluster does not serve, so the node restarts without its peers");
        }
        else if (!replaced.isEmpty())
        {
            out.accept("trading pauses while this node restarts, because " + replaced.get(0) + " has a new address");
        }
        else if (host.equals(health.leader()) && health.canMoveLeader())
        {
            LeaderHandover.run(
                host, watcher, () -> system.run(LeaderHandover.COMMAND.toArray(String[]::new)).output(), out);
        }
    }

    private boolean servesNobody(final ClusterHealth health)
    {
        return !health.hasGenesis() ||
            health.leader().isEmpty() && health.has((fault) -> fault.isNode() && host.equals(fault.host()));
    }

    /** A node at a new address cannot be ready before its peers have restarted, so they do not wait for it. */
    private List<String> replacedPeer()
    {
        final List<Endpoint> before = members(HostFiles.properties(at(Role.NODE.settingsFile())));
        final List<Endpoint> after = members(bundle.properties(Role.NODE.settingsFile()));
        final List<String> moved = IntStream.range(0, Math.min(before.size(), after.size()))
            .filter((id) -> !before.get(id).equals(after.get(id)))
            .mapToObj(bundle.cluster().hosts(Role.NODE)::get).toList();
        // Require a stored description, because hand-written settings may spell the same members differently.
        return 1 == moved.size() && !moved.contains(host) && Files.exists(at(HostFiles.DESCRIPTION)) ?
            moved : List.of();
    }

    private static List<Endpoint> members(final Map<String, String> settings)
    {
        final List<Endpoint> members = Rule.endpoints().parse(settings.getOrDefault("cluster.members", ""));
        return null == members ? List.of() : members;
    }

    /** @param serving those that were ready before. They must be ready again. */
    private String awaitReady(final List<Role> started, final List<Role> serving)
    {
        if (!serving.isEmpty())
        {
            final String missing = await(Await.TIMEOUT_MS, serving).describe(faultOf(serving));
            if (!missing.isEmpty())
            {
                throw new CommandFailure("not ready after the restart: " + missing + ". Change no other host. " +
                    "For the cause, run: journalctl -u 'lockstep-*'");
            }
        }
        final ClusterHealth health = watcher.poll();
        final boolean isServing = health.hasGenesis() && !health.leader().isEmpty();
        return (isServing ? await(FIRST_START_WAIT_MS, started) : health).describe(faultOf(started));
    }

    /** It ends early if systemd has given a process up, as it does after a configuration error. */
    private ClusterHealth await(final long timeoutMs, final List<Role> roles)
    {
        return watcher.await(
            timeoutMs, (health) -> roles.stream().anyMatch(joiner::hasFailed) ? "" : health.describe(faultOf(roles)));
    }

    private Predicate<ClusterHealth.Fault> faultOf(final List<Role> roles)
    {
        return (fault) -> host.equals(fault.host()) && roles.contains(fault.role());
    }

    private Path at(final String path)
    {
        return HostFiles.at(system.root(), path);
    }
}
