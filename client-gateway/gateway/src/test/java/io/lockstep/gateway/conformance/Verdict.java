package io.lockstep.gateway.conformance;

import java.util.Set;

/**
 * The outcome of a check.
 *
 * @param differences the ids of the listed differences that it met.
 * @param failure an unlisted difference, or a listed one that is gone; otherwise null.
 */
record Verdict(Check check, Set<String> differences, String failure)
{
    boolean isPassed()
    {
        return null == failure && differences.isEmpty();
    }
}
