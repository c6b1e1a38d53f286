package io.lockstep.benchmarks.load;

/**
 * Receives the outcomes of the commands sent through a transport. Called on the run's thread, from {@link
 * OrderTransport#poll}.
 */
public interface CommandOutcomeListener
{
    /** The response carries no event sequence number. */
    long NO_EVENT_SEQ = -1;

    /** The exchange has accepted the order or the cancel. */
    void onAccepted(ScheduledCommand command);

    /** The response reports a fill. */
    void onTrade(ScheduledCommand command);

    /**
     * The response is complete, and the transport releases the command.
     *
     * @param eventSeq of the command's last event, or {@link #NO_EVENT_SEQ}.
     * @param rejectCode null unless the command was rejected.
     */
    void onAnswered(ScheduledCommand command, long eventSeq, String rejectCode);

    /** The command timed out or its outcome was reported as unknown. The transport releases it. */
    void onUnknown(ScheduledCommand command);

    /** A connection or protocol error ended the command. The transport releases it. */
    void onError(ScheduledCommand command, String message);
}
