package io.lockstep.service;

import io.lockstep.service.verdict.Verdict;

/** Holds the command being processed, for its events and replies to refer to. The object is reused. */
final class CommandContext
{
    /** The sender's session; null if no message caused the command. */
    ConnectedSession session;
    /** The client's id of this command. */
    long correlationId;
    /** The message's template id; 0 if there is no message or it could not be read. */
    int templateId;
    /** The log position after the command. */
    long logPosition;
    /**
     * Whether the command has an idempotency key. Such a command was forwarded over a session that many users share,
     * such as a gateway's.
     */
    boolean isForwarded;
    /** The command's result, filled in as the reply is built. */
    final Verdict verdict = new Verdict();
}
