package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.BridgeStatus;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.NodeStatus;
import io.lockstep.deploy.parts.SinkControlClient;
import io.lockstep.deploy.parts.SnapshotRequester;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Implements the fault controls on the real processes of a local instance. */
final class LocalExchangeControl implements ExchangeControl
{
    private static final String REBUILD = "rebuild";

    private final Instance instance;
    private final LocalExchange exchange;
    private final Consumer<String> progress;

    /** @param progress receives the description of each corrupted file. */
    LocalExchangeControl(final Instance instance, final LocalExchange exchange, final Consumer<String> progress)
    {
        this.progress = progress;
        this.instance = instance;
        this.exchange = exchange;
    }

    @Override
    public boolean isRunning(final String process)
    {
        return exchange.supervisor().livePid(process).isPresent();
    }

    @Override
    public int exitCode(final String process)
    {
        return exchange.supervisor().exitCode(process);
    }

    @Override
    public void kill(final String process)
    {
        exchange.supervisor().kill(process);
    }

    @Override
    public void stop(final String process)
    {
        exchange.supervisor().signal(process);
    }

    @Override
    public void start(final String process)
    {
        exchange.start(process);
    }

    @Override
    public void startBridge(final String dieAt)
    {
        // C1 only: the bridge lives for seconds, too briefly to benefit from C2.
        exchange.startBridge("-XX:TieredStopAtLevel=1",
            dieAt.isEmpty() ? "-Dlockstep.bridge.lives" : "-Dlockstep.bridge.die.at=" + dieAt);
    }

    @Override
    public void freeze(final String process)
    {
        exchange.signal("-STOP", process);
    }

    @Override
    public void thaw(final String process)
    {
        exchange.signal("-CONT", process);
    }

    @Override
    public int leader()
    {
        return new NodeStatus(instance).leader();
    }

    @Override
    public void beginSnapshot()
    {
        new SnapshotRequester(instance).begin();
    }

    @Override
    public boolean isNodeReady(final int node)
    {
        return Boolean.TRUE.equals(new NodeStatus(instance).of(node).get("ready"));
    }

    @Override
    public boolean hasAgreed(final int node)
    {
        return new NodeStatus(instance).of(node).get("agreedEventSeq") instanceof Number seq && seq.longValue() > 0;
    }

    @Override
    public String describe(final int node)
    {
        if (isRunning(Instance.node(node)))
        {
            exchange.signal("-QUIT", Instance.node(node));
        }
        return String.valueOf(new NodeStatus(instance).of(node));
    }

    @Override
    public void damageFile(final int node, final Random random)
    {
        progress.accept(FileCorrupter.of(instance.data(Instance.node(node)), random));
    }

    @Override
    public void erase(final int node)
    {
        files(Instance.node(node)).forEach(DirectoryTree::delete);
    }

    @Override
    public void deleteJournal()
    {
        files("journal").stream().filter((file) -> !file.toString().endsWith("." + REBUILD))
            .forEach(DirectoryTree::delete);
    }

    private List<Path> files(final String process)
    {
        try (var all = Files.list(instance.data(process)))
        {
            return all.toList();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void rebuild(final Store store)
    {
        new SinkControlClient(instance).give(store.sink(), REBUILD, "");
    }

    @Override
    public boolean isEmptied(final Store store)
    {
        return !new SinkControlClient(instance).isPending(store.sink(), REBUILD);
    }

    @Override
    public long[] storedSeqs()
    {
        return new BridgeStatus(instance).storedSeqs(Store.KAFKA.sink(), Store.DATABASE.sink());
    }
}
