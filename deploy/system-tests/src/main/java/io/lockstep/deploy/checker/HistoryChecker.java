package io.lockstep.deploy.checker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Checks a client history against the recorded events. The check is a pure function: it reads no clock and does no I/O.
 */
final class HistoryChecker
{
    private HistoryChecker()
    {
    }

    static List<Violation> findings(
        final Collection<Attempt> attempts, final Collection<StreamRecording> streams, final EventLedger ledger)
    {
        final List<Violation> findings = new ArrayList<>();
        final EffectChecker effects = new EffectChecker(attempts, ledger, findings::add);
        effects.judge();

        final ReadChecker reads = new ReadChecker(ledger, findings::add);
        attempts.stream().filter((attempt) -> attempt.request().kind().isRead())
            .filter((attempt) -> !effects.missesOrderOfOtherGateway(attempt))
            .forEach((attempt) -> reads.judge(attempt, effects.visibleTo(attempt)));

        final Map<Long, List<ClaimedResult>> applied = effects.applied().collect(
            Collectors.groupingBy((claim) -> claim.request().accountId()));
        for (final StreamRecording stream : streams)
        {
            new StreamChecker(stream, ledger, findings::add).judge(applied.getOrDefault(stream.accountId, List.of()));
        }
        return findings;
    }
}
