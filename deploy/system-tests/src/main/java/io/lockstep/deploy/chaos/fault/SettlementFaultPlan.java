package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The fault plan of a settlement chaos run: how many faults to inject into each component.
 *
 * @param bridgeKills half of them at fail points.
 * @param kafkaFaults half kills and half pauses, or single-replica faults if the store is replicated.
 * @param databaseFaults divided like {@code kafkaFaults}.
 * @param leaderKills kills of the cluster's leader.
 * @param wipes how often each of the journal, the topics and the keyspace is deleted.
 */
public record SettlementFaultPlan(int bridgeKills, int kafkaFaults, int databaseFaults, int leaderKills, int wipes)
{
    /** A few faults of each kind, for a two-minute run. */
    public static final SettlementFaultPlan SHORT = new SettlementFaultPlan(4, 1, 1, 1, 1);

    public static final int BRIDGE_KILLS_A_ROUND = 20;
    private static final int STORE_FAULTS_A_ROUND = 3;
    private static final int ROUNDS_TO_A_WIPE = 3;
    private static final int REPLICA_FAULTS_A_ROUND = 6;
    /** Rolling restarts are rare, because one takes as long as three kills. */
    private static final int FAULTS_TO_A_ROLLING_RESTART = 20;
    private static final List<Fault> BROKER_FAULTS =
        List.of(Fault.BROKER_KILLED, Fault.BROKER_PAUSED, Fault.LEADERSHIP_MOVED, Fault.BROKER_SLOW);
    private static final List<Fault> CQL_NODE_FAULTS =
        List.of(Fault.CQL_NODE_KILLED, Fault.CQL_NODE_PAUSED, Fault.CQL_NODE_SLOW);

    /** The plan for a positive number of rounds, on unreplicated stores. */
    public static SettlementFaultPlan ofRounds(final int rounds)
    {
        return new SettlementFaultPlan(BRIDGE_KILLS_A_ROUND * rounds, STORE_FAULTS_A_ROUND * rounds,
            STORE_FAULTS_A_ROUND * rounds, rounds, Math.max(1, rounds / ROUNDS_TO_A_WIPE));
    }

    /** The plan for replicated stores: each round has six faults per replicated store and one bridge kill. */
    public static SettlementFaultPlan ofRounds(final int rounds, final StoreLayout stores)
    {
        return ofReplicas(stores, rounds, REPLICA_FAULTS_A_ROUND * rounds, REPLICA_FAULTS_A_ROUND * rounds);
    }

    /** One fault of each kind per replicated store, and one bridge kill. */
    public static SettlementFaultPlan oneOfEach(final StoreLayout stores)
    {
        return ofReplicas(stores, 1, BROKER_FAULTS.size() + 1, CQL_NODE_FAULTS.size() + 1);
    }

    private static SettlementFaultPlan ofReplicas(
        final StoreLayout stores, final int bridgeKills, final int brokerFaults, final int cqlNodeFaults)
    {
        return new SettlementFaultPlan(bridgeKills, stores.isReplicated(Instance.KAFKA) ? brokerFaults : 0,
            stores.isReplicated(Instance.CASSANDRA) ? cqlNodeFaults : 0, 0, 0);
    }

    /**
     * Splits the plan into {@code parts} whose counts add up to this one's, and returns the part at {@code index}, from
     * 0.
     */
    public SettlementFaultPlan part(final int index, final int parts)
    {
        return new SettlementFaultPlan(share(bridgeKills, index, parts), share(kafkaFaults, index, parts),
            share(databaseFaults, index, parts), share(leaderKills, index, parts), share(wipes, index, parts));
    }

    private static int share(final int number, final int index, final int parts)
    {
        return number * (index + 1) / parts - number * index / parts;
    }

    List<Fault> bridge(final Random random)
    {
        final List<Fault> faults = inTurn(bridgeKills, Fault.BRIDGE_DEAD_AT_POINT, Fault.BRIDGE_KILLED);
        faults.addAll(Collections.nCopies(wipes, Fault.JOURNAL_WIPED));
        return shuffled(faults, random);
    }

    List<Fault> kafka(final Random random)
    {
        return shuffled(inTurn(kafkaFaults, Fault.KAFKA_KILLED, Fault.KAFKA_ASLEEP), random);
    }

    List<Fault> database(final Random random)
    {
        return shuffled(inTurn(databaseFaults, Fault.DATABASE_KILLED, Fault.DATABASE_ASLEEP), random);
    }

    List<Fault> brokers(final Random random)
    {
        return shuffled(withRollingRestarts(kafkaFaults, BROKER_FAULTS, Fault.BROKERS_RESTARTED), random);
    }

    List<Fault> cqlNodes(final Random random)
    {
        return shuffled(withRollingRestarts(databaseFaults, CQL_NODE_FAULTS, Fault.CQL_NODES_RESTARTED), random);
    }

    /**
     * Returns {@code number} faults. They include a rolling restart only if the number leaves room for one fault of
     * every other kind.
     */
    private static List<Fault> withRollingRestarts(final int number, final List<Fault> kinds, final Fault restart)
    {
        final int restarts = (number - kinds.size() + FAULTS_TO_A_ROLLING_RESTART - 1) / FAULTS_TO_A_ROLLING_RESTART;
        final List<Fault> faults = inTurn(number - restarts, kinds.toArray(Fault[]::new));
        faults.addAll(Collections.nCopies(restarts, restart));
        return faults;
    }

    List<Fault> leader()
    {
        return Collections.nCopies(leaderKills, Fault.LEADER_KILLED);
    }

    List<Fault> stored()
    {
        return inTurn(2 * wipes, Fault.TOPICS_WIPED, Fault.KEYSPACE_WIPED);
    }

    private static List<Fault> inTurn(final int number, final Fault... kinds)
    {
        final List<Fault> faults = new ArrayList<>();
        for (int i = 0; i < number; i++)
        {
            faults.add(kinds[i % kinds.length]);
        }
        return faults;
    }

    private static List<Fault> shuffled(final List<Fault> faults, final Random random)
    {
        Collections.shuffle(faults, random);
        return faults;
    }
}
