package io.lockstep.deploy.checker;

import java.util.List;

/**
 * One transmission of a request and its response, with a result for each action. Times are {@link System#nanoTime()}.
 *
 * @param gateway the gateway that got it, counted from 1; 0 if it did not go through one.
 */
record Attempt(Request request, long sentNs, long answeredNs, List<ActionResult> verdicts, int gateway)
{
}
