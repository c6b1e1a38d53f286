package io.lockstep.benchmarks.load;

/** Carries the load's orders to the exchange over one protocol. It never blocks, and only the run's thread calls it. */
public interface OrderTransport extends AutoCloseable
{
    /** Begins a run. {@code runId} is the prefix of its client order ids. */
    void begin(String runId, CommandOutcomeListener listener);

    /**
     * Sends a command, and holds it until it is answered.
     *
     * @return false on back pressure: nothing was sent, so poll and retry.
     */
    boolean send(ScheduledCommand command);

    /** Delivers responses to the listener, and returns the work count. */
    int poll();

    /** The number of resends since the transport was opened. */
    default long resendCount()
    {
        return 0;
    }

    @Override
    void close();
}
