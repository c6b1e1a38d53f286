package io.lockstep.deploy.chaos;

import java.util.Random;

/** The controls through which fault injectors act on an exchange. No method blocks for long. Not thread-safe. */
interface ExchangeControl
{
    /** Sentinel node id: there is no leader. */
    int NO_LEADER = -1;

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

    int leader();

    /** Requests a snapshot from the nodes, without waiting for it. */
    void beginSnapshot();

    boolean isNodeReady(int node);

    /** Whether the node has matched its chain hash with its peers' since it started. */
    boolean hasAgreed(int node);

    /** Makes a running node dump its threads to its log, and returns its status. */
    String describe(int node);

    /** Corrupts a file of a stopped node. */
    void damageFile(int node, Random random);

    /** Deletes all data of a stopped node. */
    void erase(int node);

    /** Deletes the stopped bridge's journal, but keeps pending rebuild requests. */
    void deleteJournal();

    void rebuild(Store store);

    /** Whether the bridge has emptied the store for a rebuild. */
    boolean isEmptied(Store store);

    /** The last stored eventSeq that the bridge reports, by {@link Store} ordinal; 0 if unknown. */
    long[] storedSeqs();
}
