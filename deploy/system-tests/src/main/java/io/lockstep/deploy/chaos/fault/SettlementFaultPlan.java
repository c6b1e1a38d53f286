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
    private static final List<ChaosFault> BROKER_FAULTS =
        List.of(ChaosFault.BROKER_KILLED, ChaosFault.BROKER_PAUSED, ChaosFault.LEADERSHIP_MOVED,
        ChaosFault.BROKER_SLOW);
    private static final List<ChaosFault> CQL_NODE_FAULTS =
        List.of(ChaosFault.CQL_NODE_KILLED, ChaosFault.CQL_NODE_PAUSED, ChaosFault.CQL_NODE_SLOW);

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

    List<ChaosFault> bridge(final Random random)
    {
        final List<ChaosFault> faults = inTurn(bridgeKills, ChaosFault.BRIDGE_DEAD_AT_POINT, ChaosFault.BRIDGE_KILLED);
        faults.addAll(Collections.nCopies(wipes, ChaosFault.JOURNAL_WIPED));
        return shuffled(faults, random);
    }

    List<ChaosFault> kafka(final Random random)
    {
        return shuffled(inTurn(kafkaFaults, ChaosFault.KAFKA_KILLED, ChaosFault.KAFKA_ASLEEP), random);
    }

    List<ChaosFault> database(final Random random)
    {
        return shuffled(inTurn(databaseFaults, ChaosFault.DATABASE_KILLED, ChaosFault.DATABASE_ASLEEP), random);
    }

    List<ChaosFault> brokers(final Random random)
    {
        return shuffled(withRollingRestarts(kafkaFaults, BROKER_FAULTS, ChaosFault.BROKERS_RESTARTED), random);
    }

    List<ChaosFault> cqlNodes(final Random random)
    {
        return shuffled(withRollingRestarts(databaseFaults, CQL_NODE_FAULTS, ChaosFault.CQL_NODES_RESTARTED), random);
    }

    /**
     * Returns {@code number} faults. They include a rolling restart only if the number leaves room for one fault of
     * every other kind.
     */
    private static List<ChaosFault> withRollingRestarts(final int number, final List<ChaosFault> kinds,
        final ChaosFault restart)
    {
        final int restarts = (number - kinds.size() + FAULTS_TO_A_ROLLING_RESTART - 1) / FAULTS_TO_A_ROLLING_RESTART;
        final List<ChaosFault> faults = inTurn(number - restarts, kinds.toArray(ChaosFault[]::new));
        faults.addAll(Collections.nCopies(restarts, restart));
        return faults;
    }

    List<ChaosFault> leader()
    {
        return Collections.nCopies(leaderKills, ChaosFault.LEADER_KILLED);
    }

    List<ChaosFault> stored()
    {
        return inTurn(2 * wipes, ChaosFault.TOPICS_WIPED, ChaosFault.KEYSPACE_WIPED);
    }

    private static List<ChaosFault> inTurn(final int number, final ChaosFault... kinds)
    {
        final List<ChaosFault> faults = new ArrayList<>();
        for (int i = 0; i < number; i++)
        {
            faults.add(kinds[i % kinds.length]);
        }
        return faults;
    }

    private static List<ChaosFault> shuffled(final List<ChaosFault> faults, final Random random)
    {
        Collections.shuffle(faults, random);
        return faults;
    }
}
