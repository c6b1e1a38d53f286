package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.RestoreProcedure.Goal;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.deploy.restore.GatewayModelMover;
import io.lockstep.deploy.restore.JournalFiles;
import io.lockstep.deploy.restore.SetAsideFolder;
import io.lockstep.deploy.restore.TailPolicy;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.status.NodeStatus;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Runs the {@link RestoreProcedure} or a promotion on one installed host. It runs as root, on all hosts at the same
 * time. It notes each role that is done, so a repeated call resumes and stops nothing twice. Not thread-safe.
 */
public final class HostRestorer
{
    private static final String STATE = HostFiles.ETC + "restored.properties";
    /**
     * This key and the next two describe this host's last prepared backup. Each other key is a role, with the id of its
     * restore.
     */
    private static final String SOURCE = "source";
    private static final String PREPARED = "prepared";
    private static final String STARTED = "started";
    private static final String LAST_SEQ = "last.seq.";
    private static final String LOCKSTEP = "/usr/bin/lockstep";
    private static final String SYSTEMCTL = "systemctl";

    private final HostSystem system;
    private final ToIntFunction<List<String>> runner;
    private final Progress progress;
    private final InstalledHost host;
    private final RestoreWaiter others;
    private final Map<Role, ClusterProcess> own = new EnumMap<>(Role.class);
    private final Map<String, String> state;

    /** @param runner runs a program on this process's input and output, and returns its exit code. */
    HostRestorer(
        final HostSystem system,
        final Function<List<ClusterProcess>, SystemStatus> poller,
        final ToIntFunction<List<String>> runner,
        final Progress progress)
    {
        this.system = system;
        this.runner = runner;
        this.progress = progress;
        host = new InstalledHost(system.root());
        others = new RestoreWaiter(host.processes(), poller, progress);
        state = HostFiles.properties(at(STATE));
        final String name = HostFiles.properties(at(HostFiles.IDENTITY)).get("name");
        host.processes().stream().filter((it) -> it.host().equals(name)).forEach((it) -> own.put(it.role(), it));
    }

    /**
     * Whether a command without {@code --dir} refers to this host's cluster. Also true if the user cannot check for the
     * description, so that the command reports the missing permission.
     */
    public static boolean isMeant(final Instance instance)
    {
        return instance.isOnInstalledHost() && !Files.notExists(Path.of(HostFiles.DESCRIPTION));
    }

    public static HostRestorer ofThisHost(final Progress progress)
    {
        if (!"root".equals(System.getProperty("user.name")))
        {
            throw new CommandFailure("this form of the command stops and starts services; run it with sudo");
        }
        // Create the data folder, which on a new host does not exist until a service first starts.
        HostSystem.LOCAL.require("install", "-d", "-o", "lockstep", "-g", "lockstep", "-m", "750", HostFiles.DATA);
        // The services' user may be unable to enter the current directory.
        return new HostRestorer(HostSystem.LOCAL, ClusterPoller::poll, (command) -> Foreground.run(command.get(0),
            new ProcessBuilder(command).directory(new File("/")).inheritIO(), TimeUnit.HOURS.toMillis(12)), progress);
    }

    /**
     * Prepares a backup or this node's own data, unless this call repeats one whose restore is under way or running.
     *
     * @param before null to keep the whole log.
     */
    public PreparedBackup prepare(final Path source, final LogPoint before)
    {
        final String request = source + (null == before ? "" : " before " + before);
        if (!request.equals(state.get(SOURCE)) || isUsedUp(Path.of(state.get(PREPARED))))
        {
            state.put(SOURCE, request);
            note(PREPARED, at(HostFiles.DATA + "prepared-" + System.currentTimeMillis()).toString());
        }
        final Path target = Path.of(state.get(PREPARED));
        if (!PreparedBackup.isPrepared(target))
        {
            if (own.containsKey(Role.NODE) && dataOf(Role.NODE).equals(source))
            {
                stopSourceNode(before);
            }
            asService(withPoint(before, LOCKSTEP, "restore", source, "--into", target, "--no-advice"));
        }
        return PreparedBackup.open(target);
    }

    /**
     * Whether nodes have already run on this prepared backup. If they are lost again, they need a newly prepared one.
     */
    private boolean isUsedUp(final Path prepared)
    {
        return RestoreManifest.read(prepared).map(RestoreManifest::id)
            .filter((id) -> id.equals(state.get(STARTED)) && !others.isRunning(id)).isPresent();
    }

    private void stopSourceNode(final LogPoint before)
    {
        final long applied = others.leaderPosition(NodeStatus::logPosition);
        if (null != before && applied >= before.position())
        {
            throw new CommandFailure("--before: the cluster is running, and has applied its log up to " + applied +
                ", beyond " + before + ". If only this node stops there, run: lockstep cluster replace");
        }
        system.require(SYSTEMCTL, "stop", Role.NODE.unit());
        progress.say("stopped " + Role.NODE.unit());
    }

    /** @param before null to keep the whole log. */
    public void promote(final LogPoint before)
    {
        if (!own.containsKey(Role.STANDBY))
        {
            throw new CommandFailure("this host runs no standby; run this command on the standby's host");
        }
        // Name the folder after the last restore, so that a standby that has since followed a restored cluster does not
        // reuse its earlier prepared copy.
        final Path target = at(HostFiles.DATA + "promoted-" + state.getOrDefault(Role.STANDBY.word(), "first"));
        asService(withPoint(
            before, LOCKSTEP, "promote", "--standby", Role.STANDBY.settingsFile(), "--into", target, "--no-advice"));
        progress.say("promoted. Leave the standby running, and cut the old site off");
        announce(PreparedBackup.open(target));
        progress.say("Or, for all hosts of this cluster, on the operator's machine:");
        progress.say("  lockstep restore " + target + " --host " + own.get(Role.STANDBY).host() + " --dir DIR");
    }

    private Object[] withPoint(final LogPoint before, final Object... command)
    {
        return Stream.of(Stream.of(command), tailOptions().stream(),
            null == before ? Stream.empty() : Stream.of("--before", before)).flatMap((words) -> words).toArray();
    }

    /** As {@link TailPolicy#options}, for this host's cluster. */
    public List<String> tailOptions()
    {
        final ChangedDefault key = ChangedDefault.BACKGROUND_HISTORY;
        return TailPolicy.options(ClusterDescription.in(host.settingsDir())
            .filter((cluster) -> Boolean.parseBoolean(
                cluster.overrides(Role.NODE).getOrDefault(key.key(), cluster.defaults().valueOf(key))))
            .flatMap((cluster) -> Optional.ofNullable(cluster.overrides(Role.NODE).get("events.archive.dir"))
                .or(() -> cluster.destination(ClusterDescription.EVENT_ARCHIVE))).map(Path::of).orElse(null));
    }

    /** Prints the commands for the other hosts. */
    public void announce(final PreparedBackup prepared)
    {
        final String name = own.values().iterator().next().host();
        progress.say("Next: run one command for each other host, all at once. For a node or the first bridge:");
        progress.say("  ssh root@" + name + " tar -C " + prepared.folder() +
            " -Sc . | ssh root@HOST lockstep restore -");
        progress.say("For any other host:");
        progress.say("  ssh root@HOST lockstep restore --id " + prepared.manifest().id());
    }

    /** Unpacks a prepared backup from standard input. */
    public PreparedBackup receive()
    {
        final Path target = at(HostFiles.DATA + "received");
        asService("sh", "-ec", "rm -rf \"$0\"; mkdir \"$0\"; tar -C \"$0\" -xf -", target);
        if (!PreparedBackup.isPrepared(target))
        {
            throw new CommandFailure("standard input: must be a prepared backup, as from: tar -C PREPARED -Sc .");
        }
        return PreparedBackup.open(target);
    }

    /**
     * @param folder the prepared backup. It may be null unless this host has a node or the first bridge.
     * @param oldData further sources for the record of lost changes.
     * @return the exit code.
     */
    public int restore(final String id, final Path folder, final List<Path> oldData, final Goal goal)
    {
        final boolean isRecorder = isRecorder();
        requireFit(id, folder, isRecorder);
        final RestoreProcedure procedure =
            new RestoreProcedure(new SystemdSupervisor(id, folder, oldData, isRecorder), goal);
        final int exitCode = procedure.run();
        if (procedure.isHeldForReview())
        {
            progress.say(isRecorder ? RestoreProcedure.REVIEW_ADVICE : "this host waits for the review");
            return exitCode;
        }
        // Hosts that were installed with --no-start have had no timers.
        final String name = HostFiles.properties(at(HostFiles.IDENTITY)).get("name");
        ClusterDescription.in(host.settingsDir()).ifPresent((cluster) -> UpkeepInstaller.timers(cluster, name)
            .forEach((timer) -> system.require(SYSTEMCTL, "enable", "--now", timer)));
        if (isDue(Role.BRIDGE, id))
        {
            progress.say("this host's bridge stays stopped until the opening");
            return exitCode;
        }
        progress.say("restore " + id + " is done on this host" + (!isRecorder ? "" : ". Next: " +
            (RestoreProcedure.OPEN == exitCode ? "close the open corrections, and run: " : "") + "lockstep open"));
        return exitCode;
    }

    /** Whether this is the first bridge's host. */
    public boolean isRecorder()
    {
        return own.containsKey(Role.BRIDGE) && 0 == own.get(Role.BRIDGE).index();
    }

    private void requireFit(final String id, final Path folder, final boolean isRecorder)
    {
        if (null == folder && (isDue(Role.NODE, id) || isRecorder && isDue(Role.BRIDGE, id)))
        {
            throw new UsageFailure("--id: this host has a node or the first bridge, so it needs the prepared backup");
        }
        if (own.containsKey(Role.NODE) && !isDue(Role.NODE, id) &&
            !RestoreManifest.read(dataOf(Role.NODE)).map(RestoreManifest::id).equals(Optional.of(id)))
        {
            throw new CommandFailure("restore " + id + " was installed here before, and the node has lost it since. " +
                "If the other nodes run, use lockstep cluster replace. Otherwise prepare the backup again");
        }
    }

    private boolean isDue(final Role role, final String id)
    {
        return own.containsKey(role) && !id.equals(state.get(role.word()));
    }

    private void asService(final Object... command)
    {
        requireSuccess(runner.applyAsInt(Stream.concat(
            Stream.of("runuser", "-u", "lockstep", "--"), Stream.of(command).map(Object::toString)).toList()));
    }

    private static void requireSuccess(final int exitCode)
    {
        if (0 != exitCode)
        {
            throw new CommandFailure("a step has failed; remove the cause, and run this command again");
        }
    }

    private void note(final String key, final String value)
    {
        state.put(key, value);
        DurableFiles.write(at(STATE), HostFiles.format("What lockstep restore has done on this host.", state));
    }

    private Path dataOf(final Role role)
    {
        return at(host.settings(role).get(role.dataKey));
    }

    private Path at(final String path)
    {
        return HostFiles.at(system.root(), path);
    }

    /** This host's services during one restore. It sees the other hosts' progress on their status pages. */
    private final class SystemdSupervisor implements RestoreSupervisor
    {
        private final String id;
        private final Path folder;
        private final List<Path> oldData;
        private final boolean isRecorder;

        SystemdSupervisor(final String id, final Path folder, final List<Path> oldData, final boolean isRecorder)
        {
            this.id = id;
            this.folder = folder;
            this.oldData = oldData;
            this.isRecorder = isRecorder;
        }

        @Override
        public boolean isDue(final Role role)
        {
            return HostRestorer.this.isDue(role, id);
        }

        @Override
        public boolean isRecorder()
        {
            return isRecorder;
        }

        @Override
        public void await(final Milestone milestone)
        {
            switch (milestone)
            {
                case GATEWAYS_STOPPED -> others.awaitStopped(id, Role.GATEWAY);
                case CLIENTS_STOPPED -> others.awaitStopped(id, Role.GATEWAY, Role.FEED, Role.BRIDGE);
                case OLD_NODES_STOPPED -> others.awaitNoOtherHistory(id);
                case NODES_RUN ->
                {
                    others.awaitNodes(id);
                    note(STARTED, id);
                }
                case CORRECTED -> others.awaitCorrections();
                case GATEWAY_READY -> Optional.ofNullable(own.get(Role.GATEWAY)).ifPresent(others::awaitReady);
                case OPEN -> others.awaitOpen(id);
                default -> throw new IllegalArgumentException(milestone.name());
            }
        }

        /** The service stays down if the host reboots before its step is done. */
        @Override
        public void stop(final Role role)
        {
            system.require(SYSTEMCTL, "disable", "--now", role.unit());
            progress.say("stopped " + role.unit());
        }

        @Override
        public void completeJournal()
        {
            if (!others.isRunning(id))
            {
                final long lastSeq = others.awaitJournal(own.get(Role.BRIDGE),
                    Optional.ofNullable(folder).flatMap(RestoreManifest::read)
                    .map(RestoreManifest::lastCommonEventSeq).orElse(0L),
                    own.get(Role.NODE), !oldData.isEmpty());
                if (0 != lastSeq)
                {
                    note(LAST_SEQ + id, Long.toString(lastSeq));
                }
            }
        }

        @Override
        public void installNodes()
        {
            install(Role.NODE, Stream.empty());
        }

        @Override
        public void setAside(final Role role)
        {
            if (Role.GATEWAY == role)
            {
                final Map<String, String> settings = host.settings(role);
                GatewayModelMover.setAside(
                    at(settings.getOrDefault("model.file", settings.get(role.dataKey) + ".model")), id, progress);
            }
            else if (Files.exists(dataOf(role)))
            {
                new SetAsideFolder(dataOf(role), id)
                    .fill(Role.BRIDGE == role ? JournalFiles::isOfHistory : (name) -> !"lost+found".equals(name));
            }
        }

        @Override
        public void recordLoss()
        {
            install(Role.BRIDGE, Stream.concat(oldData.stream(), Stream.of(Role.NODE, Role.STANDBY)
                .filter(own::containsKey).map((role) -> new SetAsideFolder(dataOf(role), id).path())
                .filter(NodeDataCopier::hasRecordings)));
        }

        @Override
        public int correct()
        {
            final int exitCode = runner.applyAsInt(List.of(
                LOCKSTEP, "loss", "apply", "--config", Role.BRIDGE.settingsFile(), "--key-file", HostFiles.ADMIN_KEY));
            requireSuccess(RestoreProcedure.OPEN == exitCode ? 0 : exitCode);
            return exitCode;
        }

        @Override
        public void onRestored(final Role role)
        {
            note(role.word(), id);
        }

        @Override
        public void start(final Role role)
        {
            if (own.containsKey(role))
            {
                system.require(SYSTEMCTL, "enable", role.unit());
                system.run(SYSTEMCTL, "reset-failed", role.unit());
                system.activate("start", role.unit(), "");
                progress.say("started " + role.unit());
            }
        }

        private void install(final Role role, final Stream<Path> sources)
        {
            final Stream<String> record = Stream.concat(
                sources.map((dir) -> "--old-data=" + dir.toAbsolutePath()),
                Stream.ofNullable(state.get(LAST_SEQ + id)).map((lastSeq) -> "--last-seq=" + lastSeq));
            asService(Stream.concat(
                Stream.of(LOCKSTEP, "restore", folder, "--" + role.word(), role.settingsFile(), "--no-advice"),
                record).toArray());
        }
    }
}
