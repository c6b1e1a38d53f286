package io.lockstep.deploy.checker;

import java.util.concurrent.TimeUnit;

/** The verdict of one attempt on one action, and the effect that a success names. */
final class Claim
{
    final Attempt attempt;
    final Verdict verdict;
    /** Null unless the verdict is a success whose effect the events have. */
    Effect effect;
    /** When an equal action was first sent: the effect is later. */
    long firstAskedNs;

    Claim(final Attempt attempt, final Verdict verdict)
    {
        this.attempt = attempt;
        this.verdict = verdict;
    }

    Request request()
    {
        return attempt.request();
    }

    @Override
    public String toString()
    {
        final Request request = request();
        return "request " + request.id() + " (" + request.kind() + " over " + request.way() + ", timestamp " +
            request.timestampMs() + (request.hasBinanceRule() ? ", rule BINANCE" : "") + "), answered after " +
            TimeUnit.NANOSECONDS.toMillis(attempt.answeredNs() - attempt.sentNs()) + " ms: " + verdict;
    }
}
