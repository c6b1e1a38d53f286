package io.lockstep.deploy.checker;

import java.util.List;

/**
 * One transmission of a request and its response, with a result for each action. Times are {@link System#nanoTime()}.
 */
record Attempt(Request request, long sentNs, long answeredNs, List<ActionResult> verdicts)
{
}
