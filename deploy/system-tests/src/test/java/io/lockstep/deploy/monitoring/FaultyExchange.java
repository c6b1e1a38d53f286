package io.lockstep.deploy.monitoring;

import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.ProcessSpec;
import io.lockstep.deploy.process.Progress;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.BlockingClient;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A complete exchange whose processes can be killed, paused, or restarted with a fault. Not thread-safe. */
final class FaultyExchange implements AutoCloseable
{
    private static final long STOP_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(1);

    private final Instance instance;
    private final ExchangeParts parts;
    private final LocalExchange exchange;
    private final Progress progress;
    private final Set<String> wrongs = new TreeSet<>();
    private ProcessBuilder loadCommand;
    private Process load;

    FaultyExchange(final Instance instance, final InstanceSettings settings, final Progress progress)
    {
        this.instance = instance;
        this.progress = progress;
        parts = new ExchangeParts(SourceTree.find(), instance);
        exchange = new LocalExchange(SourceTree.find(), instance, progress, new SbeGenesis());
        exchange.setUp(settings, Defaults.LATEST);
        instance.setStandby(true);
        instance.setFeed(true);
    }

    /** Has the standby take the nodes for those of an old site. */
    void promoteStandby()
    {
        assertEquals(0, Foreground.run("promote", new ProcessBuilder(ToolCommandFactory.node(SourceTree.find(),
            "io.lockstep.node.standby.StandbyPromoter", List.of(parts.writeStandbyConfig().toString()))).inheritIO(),
            Await.TIMEOUT_MS));
    }

    /** Undoes {@link #promoteStandby}. */
    void replaceStandby()
    {
        exchange.stopStandby();
        DirectoryTree.delete(instance.data(Instance.STANDBY));
        try (BlockingClient client = ClusterClients.connect(instance, "admin"))
        {
            client.send((commands) -> commands.openExchange()).requireApplied("open");
        }
        mend();
    }

    /**
     * Something that is wrong with a process.
     *
     * @param command       before that of the process, which it runs.
     * @param options       of its JVM, after the usual ones.
     * @param configuration lines at the end of its file, where they count.
     * @param classes       folder of classes that it takes before its own; empty for none.
     */
    record Wrong(List<String> command, List<String> options, String configuration, String classes)
    {
        static Wrong command(final String... words)
        {
            return new Wrong(List.of(words), List.of(), "", "");
        }

        static Wrong options(final String... words)
        {
            return new Wrong(List.of(), List.of(words), "", "");
        }

        static Wrong configuration(final String lines)
        {
            return new Wrong(List.of(), List.of(), lines, "");
        }

        static Wrong classes(final Path folder)
        {
            return new Wrong(List.of(), List.of(), "", folder + File.pathSeparator);
        }
    }

    /** Have everything run as it should: no load, nothing missing, nothing wrong with a process. */
    void mend()
    {
        stopLoad();
        wrongs.forEach(this::stop);
        wrongs.clear();
        exchange.up(new TreeSet<>(instance.processNames()));
        awaitReady();
    }

    void awaitReady()
    {
        if (!Await.until(Await.TIMEOUT_MS, () -> status().allReady()))
        {
            throw new AssertionError(status().notReady());
        }
    }

    private SystemStatus status()
    {
        return new SystemStatus(instance, exchange.supervisor());
    }

    void kill(final String... names)
    {
        for (final String name : names)
        {
            exchange.supervisor().kill(name);
        }
    }

    private void stop(final String name)
    {
        exchange.supervisor().stop(name, STOP_TIMEOUT_MS);
    }

    /** Start a process that does not run, and do not wait until it is ready. */
    void start(final String name)
    {
        exchange.start(name);
    }

    /** Stop a process and start it with something wrong; do not wait until it is ready, as it may never be. */
    void restart(final String name, final Wrong wrong)
    {
        stop(name);
        wrongs.add(name);
        final ProcessSpec usual = switch (name)
        {
            case Instance.GATEWAY -> parts.gateway(1, true);
            case Instance.BRIDGE -> parts.bridge();
            default -> Instance.FEEDS.contains(name) ?
                parts.feed(Instance.FEEDS.indexOf(name)) : parts.node(Instance.nodeId(name), true);
        };
        final List<String> command = new ArrayList<>(wrong.command);
        command.addAll(usual.command());
        final int classpath = command.indexOf("-cp") + 1;
        command.set(classpath, wrong.classes + command.get(classpath));
        command.addAll(classpath - 1, wrong.options);
        final Path configuration = Path.of(command.getLast());
        exchange.supervisor().start(new ProcessSpec(
            name, command, usual.workingDirectory(), usual.log(), usual.endpoint(), usual.readiness(), 0,
            () ->
            {
                usual.prepare().run();
                append(configuration, wrong.configuration);
            }));
    }

    private static void append(final Path file, final String lines)
    {
        try
        {
            Files.writeString(file, lines, StandardOpenOption.APPEND);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    long pid(final String name)
    {
        return exchange.supervisor().livePid(name).orElseThrow(() -> new AssertionError(name + " has ended"));
    }

    void freeze(final String name)
    {
        OwnDisk.run("kill", "-STOP", Long.toString(pid(name)));
    }

    void thaw(final String name)
    {
        OwnDisk.run("kill", "-CONT", Long.toString(pid(name)));
    }

    /** Names of the nodes, the leader last. */
    List<String> nodes()
    {
        final int[] leader = {NodeStatusClient.NO_LEADER};
        if (!Await.until(Await.TIMEOUT_MS, () ->
            NodeStatusClient.NO_LEADER != (leader[0] = new NodeStatusClient(instance).leader())))
        {
            throw new AssertionError("no node leads");
        }
        return IntStream.rangeClosed(1, 3).mapToObj((i) -> Instance.node((leader[0] + i) % 3)).toList();
    }

    void awaitOtherLeader(final String former)
    {
        if (!Await.until(Await.TIMEOUT_MS, () -> !former.equals(nodes().get(2))))
        {
            throw new AssertionError("no other node leads than " + former);
        }
    }

    /** Send orders in the background, until {@link #mend}. */
    void load(final String transport, final int ordersPerSecond)
    {
        final Path log = instance.log("load");
        loadCommand = new ProcessBuilder(parts.loadCommand(List.of("--transport", transport,
            "--rate", Integer.toString(ordersPerSecond), "--warm-up", "600", "--duration", "1")))
            .directory(instance.dir().toFile()).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        keepLoad();
    }

    /** It ends when it cannot do its first steps, as on a machine that is too busy. */
    private void keepLoad()
    {
        try
        {
            if (null != loadCommand && (null == load || !load.isAlive()))
            {
                load = loadCommand.start();
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void stopLoad()
    {
        loadCommand = null;
        if (null != load)
        {
            load.destroyForcibly().onExit().join();
            load = null;
        }
    }

    /** Wait until so many more events were made. */
    void awaitEvents(final int count)
    {
        final long wanted = eventSeq() + count;
        if (!Await.until(Await.TIMEOUT_MS, () ->
        {
            keepLoad();
            return eventSeq() >= wanted;
        }))
        {
            throw new AssertionError("event " + eventSeq() + " instead of " + wanted);
        }
    }

    private long eventSeq()
    {
        return status().eventSeq();
    }

    Instance instance()
    {
        return instance;
    }

    ExchangeParts parts()
    {
        return parts;
    }

    @Override
    public void close()
    {
        stopLoad();
        exchange.supervisor().abort();
        // Nobody will read what a clean end would write.
        exchange.runningNames().forEach(exchange.supervisor()::kill);
        instance.removeSharedMemory();
        progress.say("the exchange is stopped");
    }
}
