package io.lockstep.core.reference;

import io.lockstep.sbe.FeatureLevel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs one workload through the core and the reference model. Also the entry point for tests that load a patched core.
 */
public final class OracleRun
{
    private static final int GOLDEN_LEVEL = 5;
    private static final int SHOWN = 12;
    /** The workload with closures, approvals and keys is so many times shorter than the other. */
    private static final int CONTROL_DIVISOR = 6;
    private static final int OFTEN = 10;
    private static final int WHOLE_EVERY = 16;
    private static final long SHRINK_LIMIT_NS = 20_000_000_000L;

    private final long seed;
    private final int commands;
    private final int auditEvery;
    private final List<Command> given = new ArrayList<>();

    OracleRun(final long seed, final int commands, final int auditEvery)
    {
        this.seed = seed;
        this.commands = commands;
        this.auditEvery = auditEvery;
    }

    /** Null, or how and where the two differ. */
    Mismatch run(final Coverage coverage)
    {
        final Mismatch mismatch = run(coverage, false);
        return null == mismatch && GOLDEN_LEVEL != featureLevel() ? run(coverage, true) : mismatch;
    }

    /** Closures would starve the rare cases of trading, so they have a workload and an exchange of their own. */
    Mismatch run(final Coverage coverage, final boolean hasControl)
    {
        final Differential differential = new Differential(coverage, auditEvery, WHOLE_EVERY, featureLevel());
        final Workload workload = new Workload(seed, differential.reference());
        given.clear();
        if (hasControl)
        {
            workload.useControl();
        }
        if (0 == seed % 3)
        {
            workload.useBinanceIds();
        }
        try
        {
            for (final Command command : WorkloadSetUp.commands(WorkloadIds.of(seed)))
            {
                give(differential, command);
            }
            for (int i = 0; i < (hasControl ? commands / CONTROL_DIVISOR : commands); i++)
            {
                give(differential, workload.next());
            }
            differential.audit();
            return null;
        }
        catch (final Mismatch mismatch)
        {
            return mismatch;
        }
    }

    /** Logs of lower levels must replay, so every sixth seed runs the rules of level 5. */
    private int featureLevel()
    {
        return Integer.getInteger("lockstep.level", 4 == seed % 6 ? GOLDEN_LEVEL : FeatureLevel.LATEST);
    }

    private void give(final Differential differential, final Command command)
    {
        given.add(command);
        differential.apply(command);
    }

    /** All that a person needs to find out why. */
    String report(final Mismatch mismatch)
    {
        final Shrinker shrinker = new Shrinker(
            given, mismatch, mismatch.isOfState() ? 1 : Integer.MAX_VALUE, SHRINK_LIMIT_NS, featureLevel());
        return "seed " + seed + " command " + given.size() + ": " + mismatch.getMessage() + "\nthe last commands:\n" +
            CommandText.of(given.subList(Math.max(0, given.size() - SHOWN), given.size())) +
            "\nas few commands as show it (" + shrinker.commands().size() + "):\n" +
            CommandText.of(shrinker.commands()) +
            shrinker.mismatch().getMessage();
    }

    /**
     * @param seed     of the workload.
     * @param commands of it, not counting the set-up.
     * @return the set-up and the workload.
     */
    public static List<Command> commands(final long seed, final int commands)
    {
        return commands(seed, commands, GOLDEN_LEVEL);
    }

    /** The same with the commands of a feature level. Those of level 5 never change: the golden run depends on them. */
    public static List<Command> commands(final long seed, final int commands, final int featureLevel)
    {
        return script(seed, commands, featureLevel, false).commands();
    }

    /** @param balances available, held and version after the commands, by account id and asset id. */
    public record Script(List<Command> commands, Map<List<Long>, List<Long>> balances)
    {
    }

    /** @param hasControl whether the workload has closures, approvals and keys. */
    public static Script script(final long seed, final int commands, final int featureLevel, final boolean hasControl)
    {
        final ReferenceExchange reference = new ReferenceExchange(featureLevel);
        final Workload workload = new Workload(seed, reference);
        if (hasControl)
        {
            workload.useControl();
        }
        final List<Command> all = new ArrayList<>(WorkloadSetUp.commands(WorkloadIds.of(seed)));
        all.forEach(command -> give(reference, command));
        for (int i = 0; i < commands; i++)
        {
            final Command command = workload.next();
            give(reference, command);
            all.add(command);
        }
        final Map<List<Long>, List<Long>> balances = new HashMap<>();
        reference.ledger.balances.forEach((accountId, legs) -> legs.forEach((assetId, leg) ->
            balances.put(List.of(accountId, (long)assetId), List.of(leg.available(), leg.held(), leg.version()))));
        // A balance that was opened and never changed is in no event.
        balances.values().removeIf(List.of(0L, 0L, 0L)::equals);
        return new Script(all, balances);
    }

    private static void give(final ReferenceExchange reference, final Command command)
    {
        reference.advanceTime(command.timestampNs());
        command.sendTo(reference);
        reference.takeEvents();
    }

    /**
     * @param seed     of the workload.
     * @param commands of it.
     * @return null, or in one line how the core differs from the reference.
     */
    public static String firstDifference(final long seed, final int commands)
    {
        return firstDifference(seed, commands, new Coverage());
    }

    private static String firstDifference(final long seed, final int commands, final Coverage coverage)
    {
        final OracleRun run = new OracleRun(seed, commands, OFTEN);
        final Mismatch mismatch = run.run(coverage);
        return null == mismatch ? null : "seed " + seed + " command " + run.given.size() + " " +
            run.given.getLast().kind() + ": " + mismatch.what();
    }

    /**
     * @param seed     of the workload.
     * @param commands of it.
     * @return how often the workload came to what, of a core that does not differ from the reference.
     */
    public static Map<String, Long> counts(final long seed, final int commands)
    {
        final Coverage coverage = new Coverage();
        final String difference = firstDifference(seed, commands, coverage);
        if (null != difference)
        {
            throw new AssertionError(difference);
        }
        return coverage.counts();
    }
}
