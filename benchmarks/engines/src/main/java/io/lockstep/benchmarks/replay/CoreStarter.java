package io.lockstep.benchmarks.replay;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.sbe.FeatureLevel;

/** Starts a benchmark's core at the newest feature level, as a new exchange is started. A lower level skips rules. */
public final class CoreStarter
{
    private CoreStarter()
    {
    }

    public static CommandOutcome start(final ExchangeStateMachine machine, final long chainId)
    {
        return machine.genesis(chainId, newestLevel());
    }

    /**
     * Reads the newest feature level by reflection. javac would inline this release's constant, which is wrong when
     * this class starts a baseline's core.
     */
    public static int newestLevel()
    {
        try
        {
            return FeatureLevel.class.getField("LATEST").getInt(null);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
