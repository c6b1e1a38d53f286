package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * How many faults are asked for.
 *
 * @param bridgeKills    half of them at named points.
 * @param kafkaFaults    half of them kills, else the broker sleeps; of single replicas if there are several.
 * @param databaseFaults the same.
 * @param leaderKills    of the cluster.
 * @param wipes          of each: journal, topics and keyspace.
 */
public record FaultNumbers(int bridgeKills, int kafkaFaults, int databaseFaults, int leaderKills, int wipes)
{
    /** A few of each, for a run of two minutes. */
    public static final FaultNumbers SHORT = new FaultNumbers(4, 1, 1, 1, 1);

    /** What one round has. */
    public static final int BRIDGE_KILLS_A_ROUND = 20;
    private static final int STORE_FAULTS_A_ROUND = 3;
    private static final int ROUNDS_TO_A_WIPE = 3;
    private static final int REPLICA_FAULTS_A_ROUND = 6;
    /** A rolling restart takes as long as three kills. */
    private static final int FAULTS_TO_A_ROLLING_RESTART = 20;
    private static final List<Fault> BROKER_FAULTS =
        List.of(Fault.BROKER_KILLED, Fault.BROKER_PAUSED, Fault.LEADERSHIP_MOVED, Fault.BROKER_SLOW);
    private static final List<Fault> CQL_NODE_FAULTS =
        List.of(Fault.CQL_NODE_KILLED, Fault.CQL_NODE_PAUSED, Fault.CQL_NODE_SLOW);

    /**
     * @param rounds more than 0.
     * @return what they have together.
     */
    public static FaultNumbers ofRounds(final int rounds)
    {
        return new FaultNumbers(BRIDGE_KILLS_A_ROUND * rounds, STORE_FAULTS_A_ROUND * rounds,
            STORE_FAULTS_A_ROUND * rounds, rounds, Math.max(1, rounds / ROUNDS_TO_A_WIPE));
    }

    /** Rounds of six faults of each replicated store and one kill of the bridge. */
    public static FaultNumbers ofRounds(final int rounds, final StoreLayout stores)
    {
        return ofReplicas(stores, rounds, REPLICA_FAULTS_A_ROUND * rounds, REPLICA_FAULTS_A_ROUND * rounds);
    }

    /** One fault of each kind for each replicated store, and one kill of the bridge. */
    public static FaultNumbers oneOfEach(final StoreLayout stores)
    {
        return ofReplicas(stores, 1, BROKER_FAULTS.size() + 1, CQL_NODE_FAULTS.size() + 1);
    }

    private static FaultNumbers ofReplicas(
        final StoreLayout stores, final int bridgeKills, final int brokerFaults, final int cqlNodeFaults)
    {
        return new FaultNumbers(bridgeKills, stores.isReplicated(Instance.KAFKA) ? brokerFaults : 0,
            stores.isReplicated(Instance.CASSANDRA) ? cqlNodeFaults : 0, 0, 0);
    }

    /**
     * @param index from 0 on.
     * @param parts in all.
     * @return the numbers of one part; those of all parts add up to these.
     */
    FaultNumbers part(final int index, final int parts)
    {
        return new FaultNumbers(share(bridgeKills, index, parts), share(kafkaFaults, index, parts),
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

    /** The first rolling restart comes when each other kind has had its turn. */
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
