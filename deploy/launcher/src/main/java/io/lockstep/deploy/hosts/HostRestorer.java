package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.deploy.restore.GatewayModelMover;
import io.lockstep.deploy.restore.JournalFiles;
import io.lockstep.deploy.restore.SetAsideFolder;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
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
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Takes all steps of a restore or a promotion for the roles of one installed host. It runs as root, on all hosts at the
 * same time. It notes each role that is done, so a repeated call resumes and stops nothing twice. Not thread-safe.
 */
public final class HostRestorer
{
    /** The exit code while corrections are open, as that of the command loss. */
    public static final int OPEN = 3;

    private static final String STATE = HostFiles.ETC + "restored.properties";
    /** With the next two keys, this host's last preparation. The other keys are roles, with their restore's id. */
    private static final String SOURCE = "source";
    private static final String PREPARED = "prepared";
    private static final String STARTED = "started";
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

    /** Whether a command without {@code --dir} means this host's cluster. A user who cannot see that is told so. */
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
        // On a new host, only a service's first start would create it.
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
        return announce(target);
    }

    /** Nodes that have run on a preparation, and are lost again, need a new one. */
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
        // A standby that has followed a restored cluster since must not find its earlier preparation.
        final Path target = at(HostFiles.DATA + "promoted-" + state.getOrDefault(Role.STANDBY.word(), "first"));
        asService(withPoint(
            before, LOCKSTEP, "promote", "--standby", Role.STANDBY.settingsFile(), "--into", target, "--no-advice"));
        progress.say("promoted. Leave the standby running, and cut the old site off");
        announce(target);
    }

    private static Object[] withPoint(final LogPoint before, final Object... command)
    {
        return null == before ? command : Stream.concat(Stream.of(command), Stream.of("--before", before)).toArray();
    }

    private PreparedBackup announce(final Path folder)
    {
        final PreparedBackup prepared = PreparedBackup.open(folder);
        progress.say("Next: run one command for each other host, all at once. For a node or the first bridge:");
        progress.say("  ssh root@" + own.values().iterator().next().host() + " tar -C " + folder +
            " -Sc . | ssh root@HOST lockstep restore -");
        progress.say("For any other host:");
        progress.say("  ssh root@HOST lockstep restore --id " + prepared.manifest().id());
        return prepared;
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
     * @param isReview true to stop before the corrections are applied.
     * @return the exit code.
     */
    public int restore(final String id, final Path folder, final List<Path> oldData, final boolean isReview)
    {
        final boolean isRecorder = own.containsKey(Role.BRIDGE) && 0 == own.get(Role.BRIDGE).index();
        requireFit(id, folder, isRecorder);
        if (!isRecorder && (isReview || !oldData.isEmpty()))
        {
            throw new UsageFailure((isReview ? "--review" : "--old-data") + ": is only for the first bridge's host");
        }
        stopInOrder(id);
        step(Role.NODE, id, () ->
        {
            install(Role.NODE, folder, List.of());
            others.awaitNoOtherHistory(id);
        });
        others.awaitNodes(id);
        note(STARTED, id);
        step(Role.STANDBY, id, () ->
        {
            stop(Role.STANDBY);
            setAside(Role.STANDBY, id, (name) -> !"lost+found".equals(name));
        });
        if (isRecorder && isDue(Role.BRIDGE, id))
        {
            install(Role.BRIDGE, folder, Stream.concat(oldData.stream(), ownOldData(id)).toList());
            if (isReview)
            {
                progress.say("Next: read the record, waive what must not be applied, and repeat this without --review");
                return OPEN;
            }
        }
        final int exitCode = isRecorder ? correct(id) : 0;
        startClients(id);
        if (!isRecorder)
        {
            // Only the first bridge has the record, which pauses balance.operations while corrections are open.
            step(Role.BRIDGE, id, () ->
            {
                setAside(Role.BRIDGE, id, JournalFiles::isOfHistory);
                others.awaitOpen(id);
            });
        }
        progress.say("restore " + id + " is done on this host" + (!isRecorder ? "" : ". Next: " +
            (OPEN == exitCode ? "close the open corrections, and run: " : "") + "lockstep open"));
        return exitCode;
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

    /** No gateway or bridge may meet the restored nodes with what it knows of the lost history. */
    private void stopInOrder(final String id)
    {
        Stream.of(Role.GATEWAY, Role.FEED).filter((role) -> isDue(role, id)).forEach(this::stop);
        if (isDue(Role.BRIDGE, id))
        {
            others.awaitStopped(id, Role.GATEWAY);
            if (!others.isRunning(id))
            {
                others.awaitJournal(own.get(Role.BRIDGE));
            }
            stop(Role.BRIDGE);
        }
        if (isDue(Role.NODE, id))
        {
            others.awaitStopped(id, Role.GATEWAY, Role.FEED, Role.BRIDGE);
            stop(Role.NODE);
        }
    }

    private Stream<Path> ownOldData(final String id)
    {
        return Stream.of(Role.NODE, Role.STANDBY).filter(own::containsKey)
            .map((role) -> new SetAsideFolder(dataOf(role), id).path()).filter(NodeDataCopier::hasRecordings);
    }

    private int correct(final String id)
    {
        final int exitCode = runner.applyAsInt(List.of(
            LOCKSTEP, "loss", "apply", "--config", Role.BRIDGE.settingsFile(), "--key-file", HostFiles.ADMIN_KEY));
        requireSuccess(OPEN == exitCode ? 0 : exitCode);
        step(Role.BRIDGE, id, () -> {});
        return exitCode;
    }

    /** Until the corrections are applied, a gateway would serve keys that were revoked after the backup. */
    private void startClients(final String id)
    {
        step(Role.GATEWAY, id, () ->
        {
            final Map<String, String> settings = host.settings(Role.GATEWAY);
            GatewayModelMover.setAside(
                at(settings.getOrDefault("model.file", settings.get(Role.GATEWAY.dataKey) + ".model")), id, progress);
            others.awaitCorrections();
        });
        step(Role.FEED, id, others::awaitCorrections);
        if (own.containsKey(Role.GATEWAY))
        {
            others.awaitReady(own.get(Role.GATEWAY));
        }
    }

    /** If the host has the role, this does its work once, and then starts its service. */
    private void step(final Role role, final String id, final Runnable work)
    {
        if (isDue(role, id))
        {
            work.run();
            note(role.word(), id);
        }
        if (own.containsKey(role))
        {
            system.require(SYSTEMCTL, "enable", role.unit());
            system.run(SYSTEMCTL, "reset-failed", role.unit());
            system.activate("start", role.unit(), "");
            progress.say("started " + role.unit());
        }
    }

    private boolean isDue(final Role role, final String id)
    {
        return own.containsKey(role) && !id.equals(state.get(role.word()));
    }

    /** The service stays down if the host reboots before its step is done. */
    private void stop(final Role role)
    {
        system.require(SYSTEMCTL, "disable", "--now", role.unit());
        progress.say("stopped " + role.unit());
    }

    private void install(final Role role, final Path folder, final List<Path> oldData)
    {
        asService(Stream.concat(
            Stream.of(LOCKSTEP, "restore", folder.toString(), "--" + role.word(), role.settingsFile(), "--no-advice"),
            oldData.stream().map((dir) -> "--old-data=" + dir.toAbsolutePath())).toArray());
    }

    private void setAside(final Role role, final String id, final Predicate<String> isMoved)
    {
        if (Files.exists(dataOf(role)))
        {
            new SetAsideFolder(dataOf(role), id).fill(isMoved);
        }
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
}
