package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.parts.BridgeStatusClient;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.NodeStatusClient;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.restore.GatewayModelMover;
import io.lockstep.deploy.restore.NodeInstaller;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.deploy.restore.SetAsideFolder;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Restores a backup into a local instance, and leaves the exchange running and closed. Every step can be repeated. */
public final class LocalRestore
{
    private static final long JOURNAL_STALL_MS = 30_000;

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
     */
    RestoreManifest run(final Path backup, final LogPoint before, final List<Path> oldData)
    {
        final Path source = backup.toAbsolutePath().normalize();
        final RestoreManifest manifest = InstanceLock.whileHeld(instance, () ->
            AbortShutdownHook.during(exchange::abort, () -> restore(source, before, oldData)));
        progress.say("restore " + manifest.id() + " is done, and the exchange is closed. Next:");
        progress.say("  " + instance.command("loss status") + "    lists the corrections");
        progress.say("  " + instance.command("loss apply") + "    applies them");
        progress.say("  " + instance.command("open"));
        if (!processes(Instance.MARKET::equals).isEmpty())
        {
            progress.say("  " + instance.command("up") + "    starts the market simulator again");
        }
        return manifest;
    }

    private RestoreManifest restore(final Path backup, final LogPoint before, final List<Path> oldData)
    {
        final PreparedBackup prepared = prepare(backup, before);
        final RestoreManifest manifest = prepared.manifest();
        exchange.setUp(null);
        final Set<String> nodes = processes((name) -> name.startsWith(Instance.NODE));
        final Set<String> stores = processes(instance.settings().stores().processes()::contains);
        final boolean hasStores = stores.stream().map(instance::data).anyMatch(Files::exists) ||
            OwnStores.of(instance).isAny() && Files.exists(instance.data("journal"));

        exchange.stop(processes((name) -> name.equals(Instance.MARKET) || name.startsWith(Instance.GATEWAY)));
        exchange.stop(processes(Instance.FEEDS::contains));
        // The mark comes second, so that a restore that is interrupted here completes the journal again.
        if (!Files.exists(instance.restoreMark()))
        {
            completeJournal();
        }
        DurableFiles.write(instance.restoreMark(), mark(backup, before));
        exchange.stop(processes(Instance.BRIDGE::equals));
        exchange.stopStandby();
        exchange.stop(nodes);

        nodes.forEach((node) -> new NodeInstaller(instance.data(node), progress).install(prepared));
        if (Files.exists(instance.data(Instance.STANDBY)))
        {
            // Its copy is of the history that ends here.
            new SetAsideFolder(instance.data(Instance.STANDBY), manifest.id()).fill((name) -> true);
        }
        final Set<String> clients = processes((name) -> name.startsWith(Instance.GATEWAY));
        clients.forEach((gateway) -> GatewayModelMover.setAside(instance.modelFile(gateway), manifest.id(), progress));

        if (hasStores)
        {
            nodes.addAll(stores);
            clients.add(Instance.BRIDGE);
        }
        exchange.upUnguarded(nodes);
        final Stream<Path> kept = processes((name) -> name.startsWith(Instance.NODE) || Instance.STANDBY.equals(name))
            .stream().map((name) -> new SetAsideFolder(instance.data(name), manifest.id()).path());
        BridgeRestore.run(
            new ProcessProperties(new ExchangeParts(sources, instance).writeBridgeConfig()), prepared, hasStores,
            Stream.concat(oldData.stream(), kept.filter(NodeDataCopier::hasRecordings)).toList(), progress);
        if (!hasStores)
        {
            progress.say("the stores have never run, so they and the bridge stay off until: " + instance.command("up"));
        }
        DirectoryTree.delete(instance.restoreMark());
        discardPrepared();
        exchange.up(clients);
        // A feed finds out by itself which of its checkpoints are of the lost history. It may then replay for long.
        processes(Instance.FEEDS::contains).forEach(exchange::start);
        if (instance.hasStandby())
        {
            // The exchange need not wait for a whole new copy.
            exchange.start(Instance.STANDBY);
        }
        return manifest;
    }

    /** A resumed restore keeps its preparation, which some nodes may have already. */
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
        return RestoreCommand.prepare(sources, backup, instance.prepared(), before);
    }

    /** The manifest goes first, so that a half-deleted folder does not count as prepared. */
    private void discardPrepared()
    {
        DirectoryTree.delete(instance.prepared().resolve(RestoreManifest.FILE));
        DirectoryTree.delete(instance.prepared());
    }

    /** If the old nodes still run, the journal takes all their events first, so that the record lacks none. */
    private void completeJournal()
    {
        final long last = new NodeStatusClient(instance).ofLeader().eventSeq();
        if (last >= 0)
        {
            if (!exchange.runningNames().contains(Instance.BRIDGE))
            {
                exchange.start(Instance.BRIDGE);
            }
            final BridgeStatusClient bridge = new BridgeStatusClient(instance);
            long journaled = 0;
            while (journaled < last)
            {
                final long before = journaled;
                final long wanted = Math.min(last, before + 1_000_000);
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

    private Set<String> processes(final Predicate<String> which)
    {
        return new LinkedHashSet<>(instance.processNames().stream().filter(which).toList());
    }
}
