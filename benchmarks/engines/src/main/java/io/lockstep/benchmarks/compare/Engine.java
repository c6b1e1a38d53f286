package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.replay.CoreMode;

import java.util.Locale;

/**
 * What is timed.
 */
enum Engine
{
    /** Our whole core, as {@link CoreMode#CORE}. */
    CORE(CoreMode.CORE),
    /** Our whole core, as {@link CoreMode#ONE_BY_ONE}. */
    CORE_ONE_BY_ONE(CoreMode.ONE_BY_ONE),
    /** Our whole core, as {@link CoreMode#RANDOM_IDS}. */
    CORE_RANDOM_IDS(CoreMode.RANDOM_IDS),
    /** Our whole core, as {@link CoreMode#UNHEARD}. */
    CORE_UNHEARD(CoreMode.UNHEARD),
    /** Our whole core, as {@link CoreMode#RECORDED}. */
    CORE_RECORDED(CoreMode.RECORDED),
    /** exchange-core's risk engine and Direct books called one after the other on one thread. */
    EXCHANGE_CORE("inline"),
    /** exchange-core as it ships, its pipeline of threads. */
    EXCHANGE_CORE_PIPELINE("pipeline"),
    /** The same with its journal on disk. */
    EXCHANGE_CORE_JOURNAL("journal");

    final String mode;
    final boolean isOurs;

    Engine(final CoreMode mode)
    {
        this.mode = mode.name().toLowerCase(Locale.ROOT);
        isOurs = true;
    }

    Engine(final String mode)
    {
        this.mode = mode;
        isOurs = false;
    }

    /** Its name in results. */
    String key()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
