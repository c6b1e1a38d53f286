package io.lockstep.node.tuning;

import io.lockstep.settings.Rule;

import java.time.Duration;

/**
 * How long the leader gathers overlapping commands for one Raft round.
 *
 * @param interval the time between two batches, or its upper limit if it adapts; zero for no group commit.
 * @param isAdaptive whether the interval follows the load: see {@link GroupCommitPacer}.
 */
public record GroupCommit(Duration interval, boolean isAdaptive)
{
    private static final GroupCommit AUTO = new GroupCommit(Duration.ofMillis(10), true);
    private static final long MAX_FIXED_MS = 50;

    public static final Rule<GroupCommit> RULE =
        Rule.of("a whole number of ms from 0 to " + MAX_FIXED_MS + ", or auto", GroupCommit::parse);

    private static GroupCommit parse(final String text)
    {
        if ("auto".equalsIgnoreCase(text))
        {
            return AUTO;
        }
        final Long intervalMs = Rule.number(0, MAX_FIXED_MS, "ms").parse(text);
        return null == intervalMs ? null : new GroupCommit(Duration.ofMillis(intervalMs), false);
    }
}
