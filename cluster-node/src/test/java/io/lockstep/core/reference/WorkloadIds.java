package io.lockstep.core.reference;

import io.lockstep.sbe.FeatureLevel;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The ids that a workload uses. With an odd seed they are small and consecutive. With an even seed they are the lowest,
 * highest and middle values and their neighbours, shuffled, so that id-indexed tables grow in every way.
 */
final class WorkloadIds
{
    private static final long FIRST_ACCOUNT = 100;
    /** Ids of instruments that a workload adds later. */
    private static final int NEWCOMERS = 100;

    private final boolean areAtBounds;
    private final List<Long> assets;
    private final List<Long> instruments;
    private final List<Long> accounts;

    private WorkloadIds(final long seed, final Limits limits)
    {
        areAtBounds = 0 == seed % 2;
        final Random random = new Random(seed);
        // One more asset than the workload trades, for the greatest amount.
        assets = ids(1, limits.maxAssets, 1, WorkloadSetUp.ASSETS + 1, random);
        instruments = ids(1, limits.maxInstruments, 1, WorkloadSetUp.SHAPES, random);
        accounts = ids(
            limits.revenueAccountId + 1, limits.maxId, FIRST_ACCOUNT, WorkloadSetUp.ACCOUNTS, random);
    }

    static WorkloadIds of(final long seed)
    {
        return new WorkloadIds(seed, new Limits(FeatureLevel.LATEST));
    }

    private List<Long> ids(
        final long least, final long greatest, final long usual, final int count, final Random random)
    {
        final Set<Long> ids = new LinkedHashSet<>();
        if (areAtBounds)
        {
            final long middle = greatest / 2;
            ids.addAll(List.of(least, least + 1, middle, middle + 1, greatest - 1, greatest));
        }
        for (long id = usual; ids.size() < count; id++)
        {
            ids.add(id);
        }
        final List<Long> all = new ArrayList<>(ids);
        if (areAtBounds)
        {
            Collections.shuffle(all, random);
        }
        return all;
    }

    boolean areAtBounds()
    {
        return areAtBounds;
    }

    /** From 1. */
    int asset(final int number)
    {
        return assets.get(number - 1).intValue();
    }

    /** From 1. */
    int instrument(final int number)
    {
        return number <= instruments.size() ? instruments.get(number - 1).intValue() :
            areAtBounds ? NEWCOMERS + number : number;
    }

    /** From 0. */
    long account(final int number)
    {
        return accounts.get(number);
    }
}
