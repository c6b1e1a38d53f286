package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.replay.CoreMode;

import java.util.Locale;

/** An engine configuration that can be timed. */
enum Engine
{
    /** Lockstep's core in {@link CoreMode#CORE}. */
    CORE(CoreMode.CORE),
    /** Lockstep's core in {@link CoreMode#ONE_BY_ONE}. */
    CORE_ONE_BY_ONE(CoreMode.ONE_BY_ONE),
    /** Lockstep's core in {@link CoreMode#RANDOM_IDS}. */
    CORE_RANDOM_IDS(CoreMode.RANDOM_IDS),
    /** Lockstep's core in {@link CoreMode#UNHEARD}. */
    CORE_UNHEARD(CoreMode.UNHEARD),
    /** Lockstep's core in {@link CoreMode#RECORDED}. */
    CORE_RECORDED(CoreMode.RECORDED),
    /** The core of a {@link Baseline}, in {@link CoreMode#CORE}. */
    BASELINE(CoreMode.CORE),
    /** exchange-core's risk engine and Direct order books, called in sequence on one thread. */
    EXCHANGE_CORE("inline"),
    /** exchange-core as released, with its Disruptor pipeline. */
    EXCHANGE_CORE_PIPELINE("pipeline"),
    /** exchange-core's pipeline with its journal on disk. */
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

    /** Returns the engine's name in the results file. */
    String key()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
