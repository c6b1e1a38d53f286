package io.lockstep.deploy.chaos.fault;

import java.util.List;
import java.util.Map;

/** The clients of a fault run, and the check of what they were told. It runs in rounds. Not thread-safe. */
public interface Workload extends AutoCloseable
{
    /**
     * Starts the clients.
     *
     * @param round counted from 0.
     * @param seed determines the requests.
     */
    void start(int round, long seed);

    /**
     * A meter for each kind of client connection that must get responses again after a fault. Throws if a client has
     * failed.
     */
    Map<String, ResponseMeter> meters();

    /** Waits until the clients are ready for the fault at this index, out of {@code count} in the round. */
    default void awaitTurn(final int index, final int count)
    {
    }

    /** Called once a fault is in effect that needs the clients to act. */
    default void onFault(final ChaosFault fault)
    {
    }

    /** While paused, the clients keep their sessions but send no command. */
    default void setPaused(final boolean isPaused)
    {
        throw new UnsupportedOperationException("these clients cannot pause");
    }

    /** Floods the exchange while the clients go on, and returns what went wrong meanwhile. */
    default List<String> overload()
    {
        throw new UnsupportedOperationException("these clients cannot flood");
    }

    /**
     * Stops the clients, prints the round's findings, and returns true if there are none.
     *
     * @param isLast true if no round follows.
     */
    boolean check(boolean isLast);

    /** The totals of all rounds. The last line is the result. */
    List<String> summary();

    @Override
    void close();
}
