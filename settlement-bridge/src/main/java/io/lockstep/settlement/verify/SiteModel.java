package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.SiteChange;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the site's epochs and its inherited holds, and checks money movements against them. Single-threaded. */
final class SiteModel
{
    private record Epoch(long firstSeq, long number)
    {
    }

    private final List<Epoch> epochs = new ArrayList<>();
    /** For each pending hold, whether it is unconfirmed. */
    private final Map<String, Boolean> holds = new HashMap<>();
    private boolean isRestoring;

    void onEvent(final EventView event, final Check check)
    {
        if (ClosureChangedDecoder.TEMPLATE_ID == event.templateId())
        {
            onClosure(event.header().eventSeq(), event.closure(), check);
        }
        else if (BalanceChangedDecoder.TEMPLATE_ID == event.templateId())
        {
            onMovement(event.header().eventSeq(), event.balance(), check);
        }
    }

    private void onClosure(final long eventSeq, final ClosureChangedDecoder event, final Check check)
    {
        isRestoring = ClosureReason.RESTORE == event.reason();
        if (SiteChange.EPOCH_BEGUN == event.siteChange())
        {
            if (event.siteEpoch() <= epochAt(eventSeq))
            {
                check.fail("event " + eventSeq + " begins epoch " + event.siteEpoch() + " after " + epochAt(eventSeq));
            }
            epochs.add(new Epoch(eventSeq, event.siteEpoch()));
            holds.replaceAll((hold, old) -> true);
        }
        else if (SiteChange.HOLDS_CONFIRMED == event.siteChange() && event.transferId().isEmpty())
        {
            holds.replaceAll((hold, old) -> false);
        }
        else if (SiteChange.HOLDS_CONFIRMED == event.siteChange())
        {
            holds.replace(event.accountId() + " " + event.transferId(), false);
        }
    }

    private void onMovement(final long eventSeq, final BalanceChangedDecoder event, final Check check)
    {
        final long epoch = Math.max(0, event.siteEpoch());
        if (epoch != epochAt(eventSeq))
        {
            check.fail("event " + eventSeq + " has epoch " + epoch + ", not " + epochAt(eventSeq));
        }
        final String hold = event.accountId() + " " + event.transferId();
        final boolean isRelease = BalanceReason.WITHDRAWAL_RELEASE == event.reason();
        if (BalanceReason.WITHDRAWAL_HOLD == event.reason())
        {
            holds.put(hold, isRestoring && 0 != epoch);
        }
        else if (isRelease || BalanceReason.WITHDRAWAL_SETTLE == event.reason())
        {
            if (Boolean.TRUE.equals(holds.remove(hold)) && isRelease && !isRestoring)
            {
                check.fail("event " + eventSeq + " releases the unconfirmed hold " + event.transferId());
            }
        }
    }

    private long epochAt(final long eventSeq)
    {
        long number = 0;
        for (final Epoch epoch : epochs)
        {
            number = epoch.firstSeq <= eventSeq ? epoch.number : number;
        }
        return number;
    }

    /** The {@code site_epoch} of the Kafka records of a money command's event; null if they have none. */
    Long fieldAt(final long eventSeq)
    {
        return 0 == epochAt(eventSeq) ? null : Long.valueOf(epochAt(eventSeq));
    }
}
