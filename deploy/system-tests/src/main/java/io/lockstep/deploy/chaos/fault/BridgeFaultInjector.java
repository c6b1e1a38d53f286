package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Store;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Kills and restarts the bridge, which counts as recovered once a store has acknowledged a batch. Restarts dominate the
 * run time, so each restart already arms the next fault's fail point: the named place in the code at which the bridge
 * halts.
 */
final class BridgeFaultInjector extends StagedFaultInjector
{
    /** The fail points of each of the bridge's sinks. */
    private static final Map<Store, List<String>> POINTS = Map.of(
        Store.KAFKA, List.of("BALANCES_SENT", "BALANCES_DURABLE", "OUTPUTS_SENT"),
        Store.DATABASE, List.of("ROWS_DURABLE", "PROGRESS_DURABLE"));
    /** The bridge exits with this code when it halts at a fail point, and also when it receives SIGKILL. */
    private static final int EXIT_KILLED = 137;
    private static final int MAX_BATCHES = 4;
    private static final int MAX_LIFE_MS = 1_000;
    /**
     * An unavailable store can keep the bridge from reaching its fail point. After this timeout the bridge gets
     * SIGKILL.
     */
    private static final long POINT_WITHIN_MS = 30_000;
    /** One start in this many is killed at a random time, without waiting for a batch. */
    private static final int STARTS_TO_AN_EARLY_KILL = 3;
    private static final int MAX_START_MS = 6_000;
    private static final int MAX_OWN_ENDS = 3;
    /**
     * After this many restarts without a write to a store, the bridge is left running until it has written to that
     * store.
     */
    private static final int MAX_MISSED_LIVES = 8;

    private final ExchangeControl exchange;
    private final StoreProgressTracker stored;
    private final List<StagedFaultInjector> storeInjectors;
    private final Random random;
    private final long[] batchesBefore = new long[Store.values().length];
    private final int[] missedLives = new int[batchesBefore.length];
    private boolean isArmed;
    private long earlyKillAtMs;
    private int ownEnds;

    /** @param storeInjectors indexed by {@link Store} ordinal. */
    BridgeFaultInjector(
        final ExchangeControl exchange, final StoreProgressTracker stored,
        final List<StagedFaultInjector> storeInjectors, final Random random, final Consumer<ChaosFault> done)
    {
        super(done);
        this.exchange = exchange;
        this.stored = stored;
        this.storeInjectors = storeInjectors;
        this.random = random;
    }

    @Override
    boolean isNextArmed()
    {
        return isArmed;
    }

    @Override
    long begin(final ChaosFault which)
    {
        if (ChaosFault.BRIDGE_DEAD_AT_POINT != which)
        {
            return random.nextInt(MAX_LIFE_MS);
        }
        if (!isArmed)
        {
            exchange.kill(Instance.BRIDGE);
            start(true);
        }
        return POINT_WITHIN_MS;
    }

    @Override
    boolean isOver(final ChaosFault which, final boolean isDue)
    {
        return isDue || ChaosFault.BRIDGE_DEAD_AT_POINT == which && wasKilled();
    }

    @Override
    ChaosFault end(final ChaosFault which, final long nowMs)
    {
        final boolean isKilled = exchange.isRunning(Instance.BRIDGE);
        if (isKilled)
        {
            exchange.kill(Instance.BRIDGE);
        }
        if (ChaosFault.JOURNAL_WIPED == which)
        {
            exchange.deleteJournal();
        }
        for (final Store store : Store.values())
        {
            missedLives[store.ordinal()] = hasWritten(store) ? 0 : missedLives[store.ordinal()] + 1;
        }
        earlyKillAtMs = ChaosFault.BRIDGE_KILLED == next() && 0 == random.nextInt(STARTS_TO_AN_EARLY_KILL) ?
            nowMs + random.nextInt(MAX_START_MS) : Long.MAX_VALUE;
        start(ChaosFault.BRIDGE_DEAD_AT_POINT == next());
        return isKilled && ChaosFault.BRIDGE_DEAD_AT_POINT == which ? ChaosFault.BRIDGE_KILLED : which;
    }

    private void start(final boolean withPoint)
    {
        isArmed = withPoint;
        exchange.startBridge(withPoint ? point() : "");
        stored.forget();
        Arrays.setAll(batchesBefore, (i) -> stored.batches(Store.values()[i]));
    }

    /**
     * Picks a fail point and the hit at which the bridge halts there, preferring a healthy store. If a store has had no
     * write for {@link #MAX_MISSED_LIVES} restarts, the choice lets the bridge complete at least one batch for that
     * store.
     */
    private String point()
    {
        final List<Store> waiting = Arrays.stream(Store.values()).filter(this::isWaiting).toList();
        final List<Store> well = Arrays.stream(Store.values()).filter(this::isHealthy).toList();
        final List<Store> stores = !waiting.isEmpty() ? waiting : !well.isEmpty() ? well : List.of(Store.values());
        final List<String> points = stores.stream().flatMap((store) -> POINTS.get(store).stream()).toList();
        final int least = waiting.isEmpty() ? 1 : 2;
        return points.get(random.nextInt(points.size())) + "/" + (least + random.nextInt(MAX_BATCHES));
    }

    private boolean isHealthy(final Store store)
    {
        return storeInjectors.get(store.ordinal()).isHealthy();
    }

    private boolean isWaiting(final Store store)
    {
        return missedLives[store.ordinal()] >= MAX_MISSED_LIVES;
    }

    private boolean hasWritten(final Store store)
    {
        return stored.batches(store) > batchesBefore[store.ordinal()];
    }

    /**
     * Whether the bridge was killed on purpose. After any other exit it is restarted, because a timeout can abort a
     * start on a busy machine. Too many such exits in a row fail the run.
     */
    private boolean wasKilled()
    {
        if (exchange.isRunning(Instance.BRIDGE))
        {
            return false;
        }
        final int code = exchange.exitCode(Instance.BRIDGE);
        if (EXIT_KILLED == code)
        {
            ownEnds = 0;
            return true;
        }
        ownEnds++;
        if (ownEnds > MAX_OWN_ENDS)
        {
            throw new CommandFailure("the bridge exited " +
                "unexpectedly " + ownEnds + " times in a row, last with exit code " + code);
        }
        start(isArmed);
        return false;
    }

    @Override
    boolean hasRecovered(final ChaosFault which, final long nowMs)
    {
        if (wasKilled())
        {
            return true;
        }
        final boolean isAwaited = Arrays.stream(Store.values())
            .anyMatch((store) -> isWaiting(store) && !hasWritten(store));
        return !isAwaited && (nowMs >= earlyKillAtMs || Arrays.stream(Store.values()).anyMatch(this::hasWritten));
    }
}
