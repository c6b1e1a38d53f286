package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.HostState.Stage;
import io.lockstep.deploy.hosts.RolloutPlanner.Plan;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.UsageFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Updates the hosts to match the stored description, one at a time. It keeps no state of its own: each host records how
 * far an earlier run got, so a rerun continues from there. Not thread-safe.
 */
public final class ClusterApplier
{
    private final ClusterDirectory directory;
    private final Function<ClusterDescription, RemoteHosts> connector;
    private final Function<ClusterDescription, ClusterWatcher> watchers;
    private final SecretRotator rotator;
    private final Consumer<String> out;
    private ClusterDescription cluster;
    private RemoteHosts hosts;
    private ClusterWatcher watcher;

    /** @param ssh the program and its options. */
    public ClusterApplier(final Path dir, final List<String> ssh, final Consumer<String> out)
    {
        this(dir, (cluster) -> new SshHosts(ssh, cluster, out),
            (cluster) -> ClusterWatcher.of(ClusterProcess.of(cluster), out), out);
    }

    ClusterApplier(
        final Path dir, final Function<ClusterDescription, RemoteHosts> connector,
        final Function<ClusterDescription, ClusterWatcher> watchers, final Consumer<String> out)
    {
        // The changes that matter here are those on the hosts, not those since the bundles were last written.
        this.directory = new ClusterDirectory(dir, out, (change) -> {});
        this.rotator = new SecretRotator(dir);
        this.connector = connector;
        this.watchers = watchers;
        this.out = out;
    }

    /** What a run does after it has shown the changes. */
    public enum Mode
    {
        APPLY,
        /** Also shows the order of the hosts, and changes nothing. */
        DRY_RUN,
        /** Runs the bundles without starting any process, and so without a health check. */
        HELD
    }

    /** @param deb the package from now on; null to keep the stored one. */
    public void apply(final Path deb, final Mode mode)
    {
        final ClusterDescription wanted = directory.read(deb);
        if (Mode.HELD != mode && wanted.networks(Audience.OPERATOR).isEmpty())
        {
            throw new UsageFailure("admit.operator: required, because this command reads the hosts' status pages; " +
                "add this machine's address with: lockstep cluster init --operator");
        }
        hosts = connector.apply(wanted);
        watcher = watchers.apply(wanted);
        final Release release = wanted.debianPackage().map(DebCheck::requireComplete).orElse(Release.UNKNOWN);
        if (Mode.HELD != mode && release.lacksALevel())
        {
            requireLevel(release, watcher.poll());
        }
        Optional<SecretRotator.Round> round;
        do
        {
            round = rotator.round();
            round.map(SecretRotator.Round::title).ifPresent(out);
            if (Mode.APPLY == mode)
            {
                new TunnelRotator(wanted, rotator, hosts, watcher, out).run();
            }
            applyOnce(deb, release, mode);
        }
        while (Mode.APPLY == mode && round.isPresent() && rotator.advance());
        if (Mode.APPLY == mode && round.equals(Optional.of(SecretRotator.Round.USE)))
        {
            out.accept("The old secrets are still accepted. To end them, run lockstep cluster rotate --finish, and " +
                "this command again.");
        }
    }

    private void applyOnce(final Path deb, final Release release, final Mode mode)
    {
        rotator.writeKeys();
        final ClusterDirectory.Rendering rendering = directory.render(deb, Mode.DRY_RUN != mode);
        cluster = rendering.cluster();
        final List<HostState> states =
            rendering.bundles().values().stream().map((bundle) -> survey(bundle, rendering.deb())).toList();
        show(states);
        if (Mode.HELD == mode)
        {
            states.stream().filter((state) -> Stage.CURRENT != state.stage())
                .forEach((state) -> hosts.run(state.host(), directory.bundle(state.host()), true));
            return;
        }
        final List<String> joined =
            states.stream().filter((it) -> Stage.NEW != it.stage()).map(HostState::host).toList();
        final ClusterHealth health = watcher.await(ClusterWatcher.GRACE_MS,
            (poll) -> poll.describe((fault) -> fault.isNode() && joined.contains(fault.host())));
        requireLevel(release, health);
        final Plan plan = new RolloutPlanner(cluster, states, health).plan();
        if (Mode.DRY_RUN == mode)
        {
            out.accept("no host was changed; " + plan.all().size() + " of " + states.size() + " would be");
            return;
        }
        carryOut(plan);
        out.accept("all " + states.size() + " hosts are current; " + plan.all().size() + " ran their bundles");
    }

    private HostState survey(final Bundle bundle, final DebianPackage deb)
    {
        final RemoteHosts.Survey survey = hosts.survey(bundle);
        if (null == deb && bundle.files().containsKey(HostFiles.PRINCIPALS))
        {
            rotator.requireReadableOn(bundle.host(), survey.release());
        }
        if (null != deb && deb.release().needsJava25() && !deb.sum().equals(survey.packageSum()) && !survey.hasJava25())
        {
            throw new CommandFailure(
                "no host was changed, because " + bundle.host() + " needs " + BundleScript.NEEDS_JAVA);
        }
        ListenerCertificates.requireUsable(bundle, (path) -> HostState.differs(path, bundle, survey));
        return HostState.of(bundle, deb, survey);
    }

    private static void requireLevel(final Release release, final ClusterHealth health)
    {
        final String objection = release.objectionTo(health.featureLevel());
        if (!objection.isEmpty())
        {
            throw new CommandFailure("no host was changed, because " + objection);
        }
    }

    private void show(final List<HostState> states)
    {
        states.stream().map((state) -> state.installed().values()).filter((values) -> !values.isEmpty())
            .flatMap((values) -> KeyChanges.between(values, cluster.values()).stream()).distinct().forEach(out);
        states.forEach((state) -> out.accept(state.host() + ":" + switch (state.stage())
        {
            case NEW -> " new";
            case CURRENT -> " current";
            default -> state.changes().isEmpty() ? " its bundle will run, and restart only what has changed" :
                state.changes().stream().collect(Collectors.joining("\n  ", "\n  ", ""));
        }));
    }

    private void carryOut(final Plan plan)
    {
        try
        {
            plan.first().forEach(this::run);
            final List<HostState> left = new ArrayList<>(plan.inTurn());
            if (!left.isEmpty())
            {
                // A new node copies the data first, which takes longer than the check before each host allows.
                require(Await.TIMEOUT_MS, (health) -> health.missingForQuorum(plan.incoming()));
            }
            while (!left.isEmpty())
            {
                final ClusterHealth health =
                    require(ClusterWatcher.GRACE_MS, (poll) -> poll.missingForQuorum(plan.incoming()));
                final HostState next = RolloutPlanner.next(left, cluster, health.leader());
                left.remove(next);
                // Move the leadership here, because the bundle of an earlier release does not do that itself.
                if (next.restartsNode() && next.host().equals(health.leader()) && health.canMoveLeader() &&
                    plan.incoming().isEmpty())
                {
                    LeaderHandover.run(next.host(), watcher, () -> hosts.moveLeader(next.host()), out);
                }
                run(next);
                confirm(List.of(next));
            }
            plan.last().forEach(this::run);
            confirm(Stream.concat(plan.first().stream(), plan.last().stream()).toList());
        }
        catch (final CommandFailure ex)
        {
            throw new CommandFailure(ex.getMessage() + "\nNo further host was changed. Correct the cause or the " +
                "description, and run this command again", ex);
        }
    }

    private void run(final HostState state)
    {
        out.accept("changing " + state.host());
        hosts.mark(state.host(), (Stage.NEW == state.stage() ? Stage.NEW : Stage.UNFINISHED).name());
        hosts.run(state.host(), directory.bundle(state.host()), false);
    }

    private void confirm(final List<HostState> states)
    {
        final Predicate<ClusterHealth.Fault> isTheirs =
            (fault) -> states.stream().anyMatch((state) -> state.host().equals(fault.host()));
        require(Await.TIMEOUT_MS, (health) -> health.describe(isTheirs));
        for (final HostState state : states)
        {
            hosts.mark(state.host(), state.appliedMark());
            out.accept(state.host() + " is ready");
        }
    }

    private ClusterHealth require(final long timeoutMs, final Function<ClusterHealth, String> missing)
    {
        final ClusterHealth health = watcher.await(timeoutMs, missing);
        if (!missing.apply(health).isEmpty())
        {
            throw new CommandFailure("gave up waiting for " + missing.apply(health));
        }
        return health;
    }
}
