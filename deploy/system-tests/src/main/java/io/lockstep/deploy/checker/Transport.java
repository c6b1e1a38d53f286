package io.lockstep.deploy.checker;

import java.util.List;

/** Sends the checker's requests over one protocol. Thread-safe. */
interface Transport
{
    /** Receives the response to one attempt, on any thread. */
    interface AnswerHandler
    {
        /** @param text the raw response, for the history file. */
        void onAnswer(List<ActionResult> verdicts, String text);
    }

    /** The response timeout, after which the outcome counts as unknown. */
    int TIMEOUT_MS = 60_000;

    /**
     * Sends asynchronously. The handler is always called, and may be called again if a response arrives after an
     * unknown outcome.
     */
    void send(Request request, AnswerHandler handler);
}
