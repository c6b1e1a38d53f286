package io.lockstep.benchmarks.replay;

/**
 * An engine with the commands of one stream. Call {@link #prepare}, then execute the timed commands in order; repeat as
 * needed. Single-threaded.
 */
public interface TimedRun extends AutoCloseable
{
    /**
     * Small enough that the batch loop is compiled as a normal method, not by on-stack replacement during a timed run.
     */
    int BATCH_LENGTH = 1008;

    /** Builds a fresh state, and executes the commands before the timed part. */
    void prepare();

    void execute(int index);

    /** Returns the index of the first timed command. */
    int begin();

    /** Returns the total number of commands. */
    int end();

    CommandLabel label(int index);

    /** Returns the number of commands since {@link #prepare} that had no effect. A valid run has none. */
    default long notAppliedCount()
    {
        return 0;
    }

    /** Returns a value that is equal for runs with the same outcome; 0 disables the check. */
    default long fingerprint()
    {
        return 0;
    }

    /** Executes a range of commands, excluding {@code end}, and waits for their completion. */
    default void execute(final int begin, final int end)
    {
        for (int index = begin; index < end; index += BATCH_LENGTH)
        {
            executeBatch(index, Math.min(end, index + BATCH_LENGTH));
        }
    }

    default void executeBatch(final int begin, final int end)
    {
        for (int index = begin; index < end; index++)
        {
            execute(index);
        }
    }

    @Override
    default void close()
    {
        // Most engines have nothing to release.
    }
}
