package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.hosts.LocalDeployment;
import io.lockstep.deploy.hosts.RestoreProcedure;
import io.lockstep.deploy.hosts.RestoreProcedure.Goal;
import io.lockstep.deploy.hosts.RestoreSupervisor;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.probe.BridgeStatusClient;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.restore.GatewayModelMover;
import io.lockstep.deploy.restore.NodeInstaller;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.deploy.restore.SetAsideFolder;
import io.lockstep.deploy.restore.TailPolicy;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.settings.Defaults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs the {@link RestoreProcedure} on a local instance, and leaves the exchange running and closed. */
public final class LocalRestore
{
    private static final long JOURNAL_STALL_MS = 30_000;
    private static final long JOURNAL_STEP_EVENTS = 1_000_000;

    private final SourceTree sources;
    private final Instance instance;
    private final Progress progress;
    private final LocalExchange exchange;

    LocalRestore(final SourceTree sources, final Instance instance, final Progress progress)
    {
        this.sources = sources;
        this.instance = instance;
        this.progress = progress;
        this.exchange = new LocalExchange(sources, instance, progress, new SbeGenesis());
    }

    private static String mark(final Path backup, final LogPoint before)
    {
        return backup + (null == before ? "" : "\n" + RestoreOptions.typed(before));
    }

    /**
     * @param backup a backup, or a prepared one.
     * @param before null to keep the whole log.
     * @param oldData sources of the record of lost changes, besides the instance's own old data.
     * @param isReview true to stop before the corrections are applied.
     * @return the exit code.
     */
    int run(final Path backup, final LogPoint before, final List<Path> oldData, final boolean isReview)
    {
        final Path source = backup.toAbsolutePath().normalize();
        return InstanceLock.whileHeld(instance, () ->
            AbortShutdownHook.during(exchange::abort, () -> restore(source, before, oldData, isReview)));
    }

    private int restore(final Path backup, final LogPoint before, final List<Path> oldData, final boolean isReview)
    {
        final PreparedBackup prepared = prepare(backup, before);
        exchange.setUp(null);
        final InstanceSupervisor supervisor = new InstanceSupervisor(prepared, mark(backup, before), oldData);
        final RestoreProcedure procedure = new RestoreProcedure(supervisor, isReview ? Goal.RECORDED : Goal.DONE);
        final int exitCode = procedure.run();
        if (procedure.isHeldForReview())
        {
            progress.say(RestoreProcedure.REVIEW_ADVICE);
            return exitCode;
        }
        DirectoryTree.delete(instance.restoreMark());
        DirectoryTree.delete(restoredRoles());
        discardPrepared();
        // The exchange waits neither for a feed's replay nor for the standby's whole new copy.
        final List<String> running = exchange.runningNames();
        processes((name) -> (Instance.FEEDS.contains(name) || Instance.STANDBY.equals(name)) && !running.contains(name))
            .forEach(exchange::start);

        progress.say("restore " + prepared.manifest().id() + " is done, and the exchange is closed. Next:");
        if (!appliesCorrections() || 0 != exitCode)
        {
            progress.say("  " + instance.command("loss status") + "    lists the corrections");
            progress.say("  " + instance.command("loss apply") + "    applies them");
        }
        progress.say("  " + instance.command("open"));
        if (!processes(Instance.MARKET::equals).isEmpty())
        {
            progress.say("  " + instance.command("up") + "    starts the market simulator again");
        }
        return exitCode;
    }

    /**
     * Whether the restore applies the corrections itself. With earlier defaults it does not, because an operator's
     * script for that release may waive corrections after the restore.
     */
    private boolean appliesCorrections()
    {
        return instance.defaults().release().compareTo(Defaults.V0_8) >= 0;
    }

    /** The folder with an empty marker file for each restored role. */
    private Path restoredRoles()
    {
        return instance.restoreMark().resolveSibling("restored");
    }

    /** A resumed restore reuses its prepared backup, because some nodes may have installed it already. */
    private PreparedBackup prepare(final Path backup, final LogPoint before)
    {
        if (PreparedBackup.isPrepared(backup))
        {
            final PreparedBackup prepared = PreparedBackup.open(backup);
            if (!Files.exists(instance.restoreMark()) &&
                new SetAsideFolder(instance.data(Instance.node(0)), prepared.manifest().id()).isBegun())
            {
                throw new CommandFailure(backup + " was installed here before; restore the backup itself");
            }
            return prepared;
        }
        if (mark(backup, before).equals(instance.unfinishedRestore()) && PreparedBackup.isPrepared(instance.prepared()))
        {
            progress.say("resuming the restore of " + backup);
            return PreparedBackup.open(instance.prepared());
        }
        discardPrepared();
        return RestoreCommand.prepare(sources, backup, instance.prepared(), before, TailPolicy.of(instance));
    }

    /** The manifest goes first, so that a half-deleted folder does not count as prepared. */
    private void discardPrepared()
    {
        DirectoryTree.delete(instance.prepared().resolve(RestoreManifest.FILE));
        DirectoryTree.delete(instance.prepared());
    }

    /** @param sharedSeq the backup's last event. */
    private void awaitJournal(final long sharedSeq)
    {
        final long last = new NodeStatusClient(instance).ofLeader().eventSeq();
        if (last >= 0)
        {
            if (!exchange.runningNames().contains(Instance.BRIDGE))
            {
                exchange.start(Instance.BRIDGE);
            }
            final BridgeStatusClient bridge = new BridgeStatusClient(instance);
            if (RestoreProcedure.isFarBehind(0, sharedSeq) && isFarBehind(bridge, sharedSeq))
            {
                progress.say("the journal is far behind the backup, so the record reads the old nodes' data instead");
                return;
            }
            long journaled = 0;
            while (journaled < last)
            {
                final long before = journaled;
                final long wanted = Math.min(last, before + JOURNAL_STEP_EVENTS);
                Await.until(JOURNAL_STALL_MS, () -> bridge.storedSeqs("journal")[0] >= wanted);
                journaled = bridge.storedSeqs("journal")[0];
                progress.say("the journal has " + journaled + " of the old nodes' " + last + " events");
                if (journaled <= before)
                {
                    progress.say("the journal has stalled; the record of lost changes may lack the rest");
                    return;
                }
            }
        }
    }

    /** A bridge that has just started reports 0 until it has opened its journal. */
    private static boolean isFarBehind(final BridgeStatusClient bridge, final long sharedSeq)
    {
        Await.until(JOURNAL_STALL_MS, () -> bridge.storedSeqs("journal")[0] > 0);
        return RestoreProcedure.isFarBehind(bridge.storedSeqs("journal")[0], sharedSeq);
    }

    private Set<String> processes(final Predicate<String> which)
    {
        return new LinkedHashSet<>(instance.processNames().stream().filter(which).toList());
    }

    /** Controls the processes of {@code up}. While the restore mark file exists, only a restore may start them. */
    private final class InstanceSupervisor implements RestoreSupervisor
    {
        private final Set<String> nodes = processes((name) -> name.startsWith(Instance.NODE));
        private final Set<String> gateways = processes((name) -> name.startsWith(Instance.GATEWAY));
        private final Set<String> stores = processes(instance.settings().stores().processes()::contains);
        private final boolean hasStores = stores.stream().map(instance::data).anyMatch(Files::exists) ||
            OwnStores.of(instance).isAny() && Files.exists(instance.data("journal"));
        private final PreparedBackup prepared;
        private final String mark;
        private final List<Path> oldData;

        InstanceSupervisor(final PreparedBackup prepared, final String mark, final List<Path> oldData)
        {
            this.prepared = prepared;
            this.mark = mark;
            this.oldData = oldData;
            if (!Files.exists(instance.restoreMark()) || !nodes.stream().allMatch((node) ->
                RestoreManifest.read(instance.data(node)).filter((it) -> it.id().equals(id())).isPresent()))
            {
                DirectoryTree.delete(restoredRoles());
            }
        }

        @Override
        public boolean isDue(final Role role)
        {
            return !Files.exists(noteOf(role));
        }

        @Override
        public boolean isRecorder()
        {
            return true;
        }

        @Override
        public void await(final Milestone milestone)
        {
            // There is no other machine, and each stop and start here returns only when it is done.
        }

        @Override
        public void stop(final Role role)
        {
            switch (role)
            {
                case GATEWAY ->
                    exchange.stop(processes((name) -> name.equals(Instance.MARKET) || gateways.contains(name)));
                case FEED -> exchange.stop(processes(Instance.FEEDS::contains));
                case BRIDGE -> exchange.stop(processes(Instance.BRIDGE::equals));
                case STANDBY -> exchange.stopStandby();
                default ->
                {
                    exchange.stopStandby();
                    exchange.stop(nodes);
                }
            }
        }

        /**
         * Writes the restore mark only after the wait, so that a restore that is interrupted here waits for the journal
         * again.
         */
        @Override
        public void completeJournal()
        {
            if (!Files.exists(instance.restoreMark()))
            {
                awaitJournal(prepared.manifest().lastCommonEventSeq());
            }
            DurableFiles.write(instance.restoreMark(), mark);
        }

        @Override
        public void installNodes()
        {
            nodes.forEach((node) -> new NodeInstaller(instance.data(node), progress).install(prepared));
        }

        @Override
        public void setAside(final Role role)
        {
            if (Role.GATEWAY == role)
            {
                gateways.forEach((name) -> GatewayModelMover.setAside(instance.modelFile(name), id(), progress));
            }
            else if (Role.STANDBY == role && Files.exists(instance.data(Instance.STANDBY)))
            {
                new SetAsideFolder(instance.data(Instance.STANDBY), id()).fill((name) -> true);
            }
        }

        @Override
        public void recordLoss()
        {
            final Stream<Path> kept = processes((name) -> nodes.contains(name) || Instance.STANDBY.equals(name))
                .stream().map((name) -> new SetAsideFolder(instance.data(name), id()).path());
            BridgeRestore.run(
                new ProcessProperties(new ExchangeParts(sources, instance).writeBridgeConfig()), prepared, hasStores,
                Stream.concat(oldData.stream(), kept.filter(NodeDataCopier::hasRecordings)).toList(), 0, progress);
            if (!hasStores)
            {
                progress.say(
                    "the stores have never run, so they and the bridge stay off until: " + instance.command("up"));
            }
        }

        @Override
        public int correct()
        {
            if (!appliesCorrections())
            {
                return 0;
            }
            final int exitCode = LossCommand.run(new ExchangeParts(sources, instance).writeBridgeConfig(), "apply",
                new LocalDeployment(instance).adminKeyFile().toString(), "--by", System.getProperty("user.name"));
            if (0 != exitCode && RestoreProcedure.OPEN != exitCode)
            {
                throw new CommandFailure("loss apply has failed; remove the cause, and run this command again");
            }
            return exitCode;
        }

        @Override
        public void onRestored(final Role role)
        {
            DurableFiles.write(noteOf(role), "");
        }

        /** The bridge starts together with the gateways, which saves time. Feeds and standby follow at the end. */
        @Override
        public void start(final Role role)
        {
            if (Role.NODE == role)
            {
                exchange.upUnguarded(processes((name) -> nodes.contains(name) || hasStores && stores.contains(name)));
            }
            else if (Role.GATEWAY == role)
            {
                exchange.upUnguarded(
                    processes((name) -> gateways.contains(name) || hasStores && Instance.BRIDGE.equals(name)));
            }
        }

        private Path noteOf(final Role role)
        {
            return restoredRoles().resolve(role.word());
        }

        private String id()
        {
            return prepared.manifest().id();
        }
    }
}
