package io.lockstep.deploy.checker;

import java.util.List;

/** One copy of a request and its answer, with a verdict for each action. Times are {@link System#nanoTime()}. */
record Attempt(Request request, long sentNs, long answeredNs, List<Verdict> verdicts)
{
}
