package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The bridge dies. It works again when a store has acknowledged a batch. Most of a fault is the start that follows it,
 * so each start already knows at which point the bridge is to die next.
 */
final class BridgeTrouble extends Trouble
{
    /** Where the bridge can be told to die; see the sinks of the bridge. */
    private static final Map<Store, List<String>> POINTS = Map.of(
        Store.KAFKA, List.of("BALANCES_SENT", "BALANCES_DURABLE", "OUTPUTS_SENT"),
        Store.DATABASE, List.of("ROWS_DURABLE", "PROGRESS_DURABLE"));
    /** Of the bridge's own, and of SIGKILL. */
    private static final int EXIT_KILLED = 137;
    private static final int MAX_BATCHES = 4;
    private static final int MAX_LIFE_MS = 1_000;
    /** A store that is away keeps the bridge from a point. Then it is killed where it is. */
    private static final long POINT_WITHIN_MS = 30_000;
    /** One start in so many is killed at any moment, whatever it has done. */
    private static final int STARTS_TO_AN_EARLY_KILL = 3;
    private static final int MAX_START_MS = 6_000;
    private static final int MAX_OWN_ENDS = 3;
    /** So many lives may end before a store has got anything. Then the bridge lives until it has. */
    private static final int MAX_MISSED_LIVES = 8;

    private final Exchange exchange;
    private final StoredEvents stored;
    private final List<Trouble> storeTroubles;
    private final Random random;
    private final long[] batchesBefore = new long[Store.values().length];
    private final int[] missedLives = new int[batchesBefore.length];
    private boolean isArmed;
    private long impatientAtMs;
    private int ownEnds;

    /** @param storeTroubles in the order of {@link Store}. */
    BridgeTrouble(
        final Exchange exchange, final StoredEvents stored, final List<Trouble> storeTroubles,
        final Random random, final Consumer<Fault> done)
    {
        super(done);
        this.exchange = exchange;
        this.stored = stored;
        this.storeTroubles = storeTroubles;
        this.random = random;
    }

    @Override
    boolean isBound()
    {
        return isArmed;
    }

    @Override
    long begin(final Fault which)
    {
        if (Fault.BRIDGE_DEAD_AT_POINT != which)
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
    boolean isOver(final Fault which, final boolean isDue)
    {
        return isDue || Fault.BRIDGE_DEAD_AT_POINT == which && isDeadAsTold();
    }

    @Override
    Fault end(final Fault which, final long nowMs)
    {
        final boolean isKilled = exchange.isRunning(Instance.BRIDGE);
        if (isKilled)
        {
            exchange.kill(Instance.BRIDGE);
        }
        if (Fault.JOURNAL_WIPED == which)
        {
            exchange.deleteJournal();
        }
        for (final Store store : Store.values())
        {
            missedLives[store.ordinal()] = hasWritten(store) ? 0 : missedLives[store.ordinal()] + 1;
        }
        impatientAtMs = Fault.BRIDGE_KILLED == next() && 0 == random.nextInt(STARTS_TO_AN_EARLY_KILL) ?
            nowMs + random.nextInt(MAX_START_MS) : Long.MAX_VALUE;
        start(Fault.BRIDGE_DEAD_AT_POINT == next());
        return isKilled && Fault.BRIDGE_DEAD_AT_POINT == which ? Fault.BRIDGE_KILLED : which;
    }

    private void start(final boolean withPoint)
    {
        isArmed = withPoint;
        exchange.startBridge(withPoint ? point() : "");
        stored.forget();
        Arrays.setAll(batchesBefore, (i) -> stored.batches(Store.values()[i]));
    }

    /** One of a store that works, if there is any. A store that has missed much gets at least one whole batch. */
    private String point()
    {
        final List<Store> waiting = Arrays.stream(Store.values()).filter(this::isWaiting).toList();
        final List<Store> well = Arrays.stream(Store.values()).filter(this::isWell).toList();
        final List<Store> stores = !waiting.isEmpty() ? waiting : !well.isEmpty() ? well : List.of(Store.values());
        final List<String> points = stores.stream().flatMap((store) -> POINTS.get(store).stream()).toList();
        final int least = waiting.isEmpty() ? 1 : 2;
        return points.get(random.nextInt(points.size())) + "/" + (least + random.nextInt(MAX_BATCHES));
    }

    private boolean isWell(final Store store)
    {
        return storeTroubles.get(store.ordinal()).isWell();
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
     * A bridge that has ended by itself is started again. On a busy machine a time-out may end its first start; more
     * than a few in a row are a fault of its own.
     */
    private boolean isDeadAsTold()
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
            throw new CommandFailure("the bridge ended " + ownEnds + " times by itself, with exit code " + code);
        }
        start(isArmed);
        return false;
    }

    @Override
    boolean hasRecovered(final Fault which, final long nowMs)
    {
        if (isDeadAsTold())
        {
            return true;
        }
        final boolean isAwaited = Arrays.stream(Store.values())
            .anyMatch((store) -> isWaiting(store) && !hasWritten(store));
        return !isAwaited && (nowMs >= impatientAtMs || Arrays.stream(Store.values()).anyMatch(this::hasWritten));
    }
}
