package io.lockstep.service;

/**
 * The current command. Events and replies refer to it. The object is reused.
 */
final class CommandContext
{
    /** Session that sent it; null when no message caused the command. */
    ConnectedSession session;
    /** The client's id of this command. */
    long correlationId;
    /** Template id of its message; 0 when there is none or it could not be read. */
    int templateId;
    /** Position of the log after it. */
    long logPosition;
    /** Whether it came with an idempotency key, so that its session serves many users. */
    boolean isForwarded;
    /** Its result, collected from the answer. */
    final Verdict verdict = new Verdict();
}
