package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.BridgeStatus;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.SystemStatus;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Injects faults into the bridge, the stores and the leader while a market trades, and periodically verifies the stores
 * against the nodes' events. Not thread-safe.
 */
public final class SettlementChaosScenario
{
    private static final long POLL_INTERVAL_MS = 300;
    private static final int MAX_TRIES = 4;

    private final Instance instance;
    private final LocalExchange exchange;
    private final Progress progress;
    private final Random random;
    private final FaultCounts done = new FaultCounts();
    private final OutageRecorder failovers = new OutageRecorder();
    private VerifierFindings damage = VerifierFindings.NOT_VERIFIED;

    /**
     * @param instance must be running, with a market simulator.
     * @param seed determines the faults.
     */
    public SettlementChaosScenario(
        final Instance instance, final LocalExchange exchange, final Progress progress, final long seed)
    {
        this.instance = instance;
        this.exchange = exchange;
        this.progress = progress;
        this.random = new Random(seed);
    }

    /**
     * Injects overlapping faults, and runs the verifier after each part of the plan.
     *
     * @param checks number of parts.
     * @param deadline {@link System#nanoTime()} after which no new fault starts.
     * @return true if no event was lost, duplicated or changed.
     */
    public boolean run(final SettlementFaultPlan numbers, final int checks, final long deadline)
    {
        boolean isWhole = true;
        for (int i = 0; isWhole && i < checks; i++)
        {
            fail(numbers.part(i, checks), deadline);
            final boolean isLast = i == checks - 1 || System.nanoTime() - deadline >= 0;
            if (isLast)
            {
                exchange.supervisor().stop(Instance.MARKET, Await.TIMEOUT_MS);
            }
            isWhole = compare();
            if (isLast)
            {
                break;
            }
        }
        if (failovers.count() > 0)
        {
            progress.say("settlement resumed " + failovers.count() + " times while a replica was down; failover ms " +
                "(p50, p99, max): " + failovers);
        }
        progress.say(done + ": " + damage);
        return isWhole;
    }

    private void fail(final SettlementFaultPlan numbers, final long deadline)
    {
        final StoreLayout stores = instance.settings().stores();
        try (LocalBrokerSet brokers = stores.isReplicated(Instance.KAFKA) ? new LocalBrokerSet(instance) : null;
            LocalCqlNodeSet cqlNodes = stores.isReplicated(Instance.CASSANDRA) ? new LocalCqlNodeSet(instance) : null)
        {
            requireInSync(brokers, "brokers");
            requireInSync(cqlNodes, "CQL nodes");
            fail(new ReplicatedStores(brokers, cqlNodes, failovers), numbers, deadline);
        }
    }

    private static void requireInSync(final ReplicaSet replicas, final String name)
    {
        if (null != replicas && !Await.until(Await.TIMEOUT_MS, replicas::isInSync))
        {
            throw new CommandFailure("the " + name + " did not get in sync");
        }
    }

    private void fail(final ReplicatedStores replication, final SettlementFaultPlan numbers, final long deadline)
    {
        final ExchangeControl running = new LocalExchangeControl(instance, exchange, progress::say);
        final FaultScheduler scheduler = new FaultScheduler(running, replication, numbers, random, (fault) ->
        {
            done.add(fault);
            progress.say(done.total() + ": " + fault.words());
        });
        while (scheduler.step(System.nanoTime() / 1_000_000))
        {
            if (System.nanoTime() - deadline >= 0)
            {
                scheduler.cancelPending();
            }
            Await.until(POLL_INTERVAL_MS, () -> false);
        }
    }

    private boolean compare()
    {
        exchange.up(new TreeSet<>(Set.of(Instance.BRIDGE, Instance.KAFKA, Instance.CASSANDRA)));
        progress.say("waiting for the stores to catch up");
        final long head = new SystemStatus(instance, exchange.supervisor()).eventSeq();
        final BridgeStatus bridge = new BridgeStatus(instance);
        if (!Await.until(Await.TIMEOUT_MS, () -> Arrays.stream(
            bridge.storedSeqs(Store.KAFKA.sink(), Store.DATABASE.sink())).allMatch((seq) -> head > 0 && seq >= head)))
        {
            throw new CommandFailure("the stores did not catch up with eventSeq " + head + ": " +
                new SystemStatus(instance, exchange.supervisor()).hops());
        }
        List<String> lines = verify();
        for (int i = 1; i < MAX_TRIES && VerifierFindings.isUnread(lines); i++)
        {
            progress.say("a store timed out; verifying again");
            lines = verify();
        }
        lines.stream().filter((line) -> line.startsWith("FAIL")).forEach(progress::say);
        damage = VerifierFindings.in(lines);
        progress.say("all compared: " + damage);
        return damage.isNone() && lines.stream().noneMatch((line) -> line.startsWith("FAIL"));
    }

    private List<String> verify()
    {
        final Path log = instance.log("verify");
        Foreground.run("verify", new ProcessBuilder(new ExchangeParts(SourceTree.find(), instance).verifyCommand())
            .directory(instance.dir().toFile()).redirectErrorStream(true).redirectOutput(log.toFile()),
            Await.TIMEOUT_MS);
        try
        {
            return Files.readAllLines(log);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
