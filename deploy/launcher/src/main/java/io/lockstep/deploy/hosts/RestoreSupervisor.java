package io.lockstep.deploy.hosts;

/**
 * The processes and the data of one machine, as the {@link RestoreProcedure} changes them. An interrupted restore is
 * run again, so every operation must be repeatable until its role {@linkplain #onRestored is restored}.
 */
public interface RestoreSupervisor
{
    /** What the other machines must have reached before this one goes on. */
    enum Milestone
    {
        GATEWAYS_STOPPED,
        /** No gateway, feed or bridge runs. */
        CLIENTS_STOPPED,
        /** No node of another restore runs. */
        OLD_NODES_STOPPED,
        /** The restored nodes have a leader. */
        NODES_RUN,
        CORRECTED,
        /** This machine's own gateway is ready. */
        GATEWAY_READY,
        OPEN
    }

    /** Whether this machine has the role, and has not yet restored it. */
    boolean isDue(Role role);

    /** Whether this machine has the bridge that records the lost changes. */
    boolean isRecorder();

    void await(Milestone milestone);

    void stop(Role role);

    /**
     * If the old nodes still run, waits until the journal has all their events, so that the record of lost changes is
     * complete.
     */
    void completeJournal();

    void installNodes();

    /** Moves away what a standby, a gateway or a bridge knows of the lost history. */
    void setAside(Role role);

    void recordLoss();

    /** Returns 0, or {@link RestoreProcedure#OPEN} if it has applied corrections and some stay open. */
    int correct();

    void onRestored(Role role);

    /** Starts the role's processes, if this machine has any. All but the nodes may start after a later step. */
    void start(Role role);
}
