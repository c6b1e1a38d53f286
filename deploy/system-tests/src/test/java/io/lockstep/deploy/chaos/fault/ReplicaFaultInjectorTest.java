package io.lockstep.deploy.chaos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.process.CommandFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplicaFaultInjectorTest
{
    private static final int STEP_MS = 150;
    private static final int MAX_STEPS = 1_000_000;
    private static final StoreLayout BOTH = new StoreLayout(3, 3);
    private static final StoreLayout BROKERS = new StoreLayout(3, 1);
    private static final StoreLayout CQL_NODES = new StoreLayout(1, 3);

    private static final class Run
    {
        final List<ChaosFault> done = new ArrayList<>();
        final OutageRecorder failovers = new OutageRecorder();
        final OutageRecorder pauses = new OutageRecorder();
        final SettlementPauseSampler sampler;
        final SimulatedExchange exchange;
        final SimulatedReplicas brokers;
        final SimulatedReplicas cqlNodes;
        final FaultScheduler scheduler;
        long nowMs;

        Run(final StoreLayout stores, final SettlementFaultPlan numbers, final long seed)
        {
            exchange = new SimulatedExchange(stores);
            brokers = new SimulatedReplicas(stores.processes(Instance.KAFKA), exchange::answers);
            cqlNodes = new SimulatedReplicas(stores.processes(Instance.CASSANDRA), exchange::answers);
            sampler = new SettlementPauseSampler(
                (parts) -> new long[]{exchange.storedSeqs()[0], exchange.storedSeqs()[1], nowMs / STEP_MS + 2}, pauses);
            scheduler = new FaultScheduler(exchange, new ReplicatedStores(stores.brokers() > 1 ? brokers : null,
                stores.cqlNodes() > 1 ? cqlNodes : null, failovers, sampler), numbers, new Random(seed), done::add);
        }

        boolean step()
        {
            exchange.step();
            brokers.step();
            cqlNodes.step();
            nowMs += STEP_MS;
            sampler.sample(nowMs);
            return scheduler.step(nowMs);
        }

        Run toEnd()
        {
            for (int steps = 0; step(); steps++)
            {
                assertTrue(steps < MAX_STEPS, () -> "no end in sight after: " + done);
            }
            return this;
        }

        boolean isWhole()
        {
            return exchange.isWhole() && brokers.isInSync() && cqlNodes.isInSync();
        }

        int count(final ChaosFault fault)
        {
            return Collections.frequency(done, fault);
        }
    }

    private static Run tenRounds(final StoreLayout stores, final long seed)
    {
        return new Run(stores, SettlementFaultPlan.ofRounds(10, stores), seed);
    }

    @Test
    void shouldCauseAllFaultsToOneReplicaOfEachStoreAtATime()
    {
        for (long seed = 1; seed <= 20; seed++)
        {
            final Run run = tenRounds(BOTH, seed).toEnd();
            assertEquals(60 + 60 + 10, run.done.size(), "seed " + seed);
            assertEquals(1, run.brokers.mostOutOfSync, "seed " + seed);
            assertEquals(1, run.cqlNodes.mostOutOfSync, "seed " + seed);
            assertEquals(run.count(ChaosFault.LEADERSHIP_MOVED), run.brokers.moves, "seed " + seed);
            assertTrue(run.isWhole(), "seed " + seed);
        }
    }

    @Test
    void shouldHaveEachKindOnceInAShortRunAndLeaveASingleServerAlone()
    {
        final Run brokers = new Run(BROKERS, SettlementFaultPlan.oneOfEach(BROKERS), 1).toEnd();
        assertEquals(EnumSet.of(ChaosFault.BROKER_KILLED, ChaosFault.BROKER_PAUSED, ChaosFault.BROKER_SLOW,
            ChaosFault.LEADERSHIP_MOVED,
            ChaosFault.BROKERS_RESTARTED, ChaosFault.BRIDGE_DEAD_AT_POINT), EnumSet.copyOf(brokers.done));
        assertEquals(1 + 1 + 3, brokers.failovers.count(), "killed, paused, and each of the rolling restart");
        assertEquals(Set.copyOf(BROKERS.processes(Instance.KAFKA)), Set.copyOf(brokers.brokers.lost));
        assertEquals(List.of(), brokers.cqlNodes.lost);

        final Run nodes = new Run(CQL_NODES, SettlementFaultPlan.oneOfEach(CQL_NODES), 1).toEnd();
        assertEquals(EnumSet.of(ChaosFault.CQL_NODE_KILLED, ChaosFault.CQL_NODE_PAUSED, ChaosFault.CQL_NODE_SLOW,
            ChaosFault.CQL_NODES_RESTARTED, ChaosFault.BRIDGE_DEAD_AT_POINT), EnumSet.copyOf(nodes.done));
        assertEquals(1 + 1 + 1 + 3, nodes.failovers.count(), "the slow node too");
        assertEquals(List.of(), nodes.brokers.lost);
    }

    @Test
    void shouldReportTheLongestPauseOfEachKind()
    {
        final Run run = new Run(CQL_NODES, new SettlementFaultPlan(0, 0, 3, 0, 0), 1).toEnd();
        assertEquals(Stream.of(ChaosFault.CQL_NODE_KILLED, ChaosFault.CQL_NODE_PAUSED, ChaosFault.CQL_NODE_SLOW)
            .map((fault) -> fault.words() + " 150, 150, 150").collect(Collectors.joining("; ")), run.pauses.toString());
    }

    @Test
    void shouldHoldTheLeasesLeaderBackBeyondTheProducersTimeout()
    {
        final SimulatedReplicas brokers = tenRounds(BROKERS, 3).toEnd().brokers;
        for (int i = 0; i < brokers.held.size(); i += 2)
        {
            assertEquals(brokers.leaseLeader(), brokers.held.get(i));
        }
        assertEquals(3, Set.copyOf(brokers.held).size(), "and every other broker: " + brokers.held);
        assertTrue(brokers.shortestHoldSteps * STEP_MS >= BrokerFaultInjector.MIN_HELD_MS);
    }

    @Test
    void shouldFollowFromTheSeed()
    {
        assertEquals(tenRounds(BROKERS, 7).toEnd().brokers.lost, tenRounds(BROKERS, 7).toEnd().brokers.lost);
        assertNotEquals(tenRounds(BROKERS, 7).toEnd().brokers.lost, tenRounds(BROKERS, 8).toEnd().brokers.lost);
    }

    @Test
    void shouldSpreadTheKillsOfTheBridgeOverTheRun()
    {
        final List<ChaosFault> done = tenRounds(CQL_NODES, 2).toEnd().done;
        final long early = done.subList(0, done.size() / 2).stream()
            .filter((fault) -> fault.name().startsWith("BRIDGE")).count();
        assertTrue(early >= 4 && early <= 6, early + " of 10 in the first half");
    }

    @Test
    void shouldFailWhenSettlementStandsStillWithoutOneReplica()
    {
        for (final StoreLayout stores : List.of(BROKERS, CQL_NODES))
        {
            final Run run = new Run(stores, SettlementFaultPlan.oneOfEach(stores), 1);
            run.exchange.needAllReplicas();
            final String message = assertThrows(CommandFailure.class, run::toEnd).getMessage();
            assertTrue(message.startsWith("settlement has not resumed without"), message);
        }
    }

    @Test
    void shouldFailWhenAReplicaEndsByItself()
    {
        final Run run = new Run(BROKERS, new SettlementFaultPlan(0, 1, 0, 0, 0), 1);
        while (0 == run.failovers.count())
        {
            assertTrue(run.step());
        }
        run.exchange.kill("kafka3");
        final String message = assertThrows(CommandFailure.class, run::toEnd).getMessage();
        assertTrue(message.startsWith("kafka3 exited unexpectedly"), message);
    }

    @Test
    void shouldBringEveryReplicaBackWhenTimeIsUp()
    {
        for (int steps = 10; steps < 1_500; steps += 37)
        {
            final Run run = tenRounds(BOTH, steps);
            for (int i = 0; i < steps; i++)
            {
                run.step();
            }
            run.scheduler.cancelPending();
            final int before = run.done.size();
            assertTrue(run.toEnd().isWhole(), "seed " + steps);
            assertTrue(run.done.size() - before <= 4, "seed " + steps + ": only what had begun");
        }
    }
}
