package io.lockstep.deploy.chaos.topology;

/** The controls through which overlapping faults act on an exchange. No method blocks for long. Not thread-safe. */
public interface ExchangeControl
{
    boolean isRunning(String process);

    /** The exit code of a terminated process. */
    int exitCode(String process);

    void kill(String process);

    /** Sends SIGTERM without waiting. */
    void stop(String process);

    void start(String process);

    /** @param dieAt a fail point as {@code POINT/COUNT}, or an empty string for none. */
    void startBridge(String dieAt);

    void freeze(String process);

    void thaw(String process);

    /** The leader's id, or {@link Topology#NO_LEADER}. */
    int leader();

    boolean isNodeReady(int node);

    /** Deletes the stopped bridge's journal, but keeps pending rebuild requests. */
    void deleteJournal();

    void rebuild(Store store);

    /** Whether the bridge has emptied the store for a rebuild. */
    boolean isEmptied(Store store);

    /** The last stored eventSeq that the bridge reports, by {@link Store} ordinal; 0 if unknown. */
    long[] storedSeqs();
}
