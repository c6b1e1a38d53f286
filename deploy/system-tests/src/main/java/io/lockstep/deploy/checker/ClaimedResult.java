package io.lockstep.deploy.checker;

import java.util.concurrent.TimeUnit;

/** The result that one attempt reported for one action, linked to the recorded effect if it was a success. */
final class ClaimedResult
{
    final Attempt attempt;
    final ActionResult verdict;
    /** Null unless the result is a success and the events contain its effect. */
    Effect effect;
    /** When a request with an equal action was first sent. The effect cannot have occurred before that time. */
    long firstAskedNs;

    ClaimedResult(final Attempt attempt, final ActionResult verdict)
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
        return "request " + request.id() + " (" + request.kind() + " over " + request.protocol() + ", timestamp " +
            request.timestampMs() + (request.hasBinanceRule() ? ", rule BINANCE" : "") + "), answered after " +
            TimeUnit.NANOSECONDS.toMillis(attempt.answeredNs() - attempt.sentNs()) + " ms: " + verdict;
    }
}
