package io.lockstep.deploy.chaos.payout;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.topology.CommandRunner;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Runs sites and their disasters through a launcher's commands, so that it also works on an earlier release. */
public final class SiteOperator implements AutoCloseable
{
    private final List<Instance> sites = new CopyOnWriteArrayList<>();
    private final Path dir;
    private final CommandRunner commands;
    private final String launcher;
    private final boolean hasStores;
    private int siteCount;

    /** @param owner holds the sites' directories and the log of the commands. */
    public SiteOperator(final Instance owner, final String launcher, final boolean hasStores)
    {
        this.dir = owner.tmp();
        this.commands = new CommandRunner(owner.log("commands"));
        this.launcher = launcher;
        this.hasStores = hasStores;
    }

    public void start()
    {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        final Instance site = add();
        site.save(InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.DURABLE));
        up();
        if (hasEpochs())
        {
            // Write CDS archives, because each disaster restarts most processes. An earlier release keeps its archives
            // elsewhere.
            exchange(site).keepClasses(
                Set.of(Instance.NODE, Instance.GATEWAY, Instance.BRIDGE, Instance.KAFKA, Instance.CASSANDRA));
        }
    }

    private Instance add()
    {
        sites.add(new Instance(dir.resolve("site" + ++siteCount)));
        exchange(current()).writeSettings(Instance.GATEWAY, "http.rehearsal.orders=0\n");
        return current();
    }

    Instance current()
    {
        return sites.getLast();
    }

    boolean hasStores()
    {
        return hasStores;
    }

    /** Whether the nodes know epochs, which those of release 0.6.0 do not. */
    boolean hasEpochs()
    {
        return new NodeStatusClient(current()).of(0).containsKey("siteEpoch");
    }

    /** Waits for all processes, the standby included. */
    private void up()
    {
        run(hasStores ? "up --standby --no-warm-up" : "up --standby --no-stores");
    }

    /**
     * Takes the backup or kills the standby. Whatever the site does from here on is missing from the copy that survives
     * the disaster.
     */
    void beginLoss(final ChaosFault disaster)
    {
        if (ChaosFault.SITE_RESTORED == disaster)
        {
            DirectoryTree.delete(dir.resolve("backup"));
            run("backup", dir.resolve("backup").toString());
        }
        else
        {
            supervisor(current()).kill(Instance.STANDBY);
        }
    }

    /** @param awaitsPayouts false to go on as soon as trading is open. */
    void recover(final ChaosFault disaster, final boolean awaitsPayouts)
    {
        final Instance old = current();
        if (ChaosFault.SITES_PARTITIONED == disaster)
        {
            moveStandby(old, add());
        }
        else
        {
            final List<String> nodes = Topology.NODES.stream().map(Instance::node).toList();
            nodes.forEach(supervisor(old)::kill);
            nodes.stream().filter((node) -> ChaosFault.SITE_LOST == disaster).map(old::data)
                .forEach(DirectoryTree::delete);
        }
        if (ChaosFault.SITE_RESTORED == disaster)
        {
            run("restore", dir.resolve("backup").toString());
        }
        else
        {
            run("promote");
        }
        run("loss apply");
        run(awaitsPayouts || !hasEpochs() ? "open" : "open --no-wait");
        up();
    }

    /** The new site has other ports, so its standby cannot reach the old site, which runs on. */
    private static void moveStandby(final Instance old, final Instance next)
    {
        final InstanceSettings was = old.settings();
        next.save(new InstanceSettings(Ports.pickFree(), was.profile(), was.chainId(), was.kafkaClusterId(),
            was.marketSeed(), was.stores(), was.isLowLatency()));
        next.setStandby(true);
        DirectoryTree.copy(old.principalsFile().getParent(), next.principalsFile().getParent());
        UncheckedIo.run(() ->
        {
            Files.createDirectories(next.data(""));
            Files.move(old.data(Instance.STANDBY), next.data(Instance.STANDBY));
        });
    }

    void endOldSite()
    {
        if (sites.size() > 1)
        {
            kill(sites.get(0));
            DirectoryTree.delete(sites.remove(0).dir());
        }
    }

    void run(final String words, final String... paths)
    {
        commands.run(Stream.of(Stream.of(launcher), Stream.of(words.split(" ")), Stream.of(paths),
            Stream.of("--dir", current().dir().toString())).flatMap((part) -> part).toArray(String[]::new));
    }

    private static Supervisor supervisor(final Instance site)
    {
        return exchange(site).supervisor();
    }

    private static LocalExchange exchange(final Instance site)
    {
        return new LocalExchange(SourceTree.find(), site, new Progress(System.out), new SbeGenesis());
    }

    private static void kill(final Instance site)
    {
        site.processNames().forEach(supervisor(site)::kill);
        site.removeSharedMemory();
    }

    @Override
    public void close()
    {
        sites.forEach(SiteOperator::kill);
        sites.clear();
    }
}
