package io.lockstep.deploy.checker;

import java.util.List;

/** Carries requests over one way in. Thread-safe. */
interface Transport
{
    /** Receives the answer to one copy of a request, on any thread. */
    interface AnswerHandler
    {
        /** @param text of the answer as it came, for the history file. */
        void onAnswer(List<Verdict> verdicts, String text);
    }

    /** How long a client waits for an answer before it takes the outcome for unknown. */
    int TIMEOUT_MS = 60_000;

    /** Send without waiting. Each request is answered; an unknown outcome may be followed by the late answer. */
    void send(Request request, AnswerHandler handler);
}
