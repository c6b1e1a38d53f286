package io.lockstep.core;

import io.lockstep.core.command.Requester;
import io.lockstep.core.money.PendingWithdrawals;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SiteChange;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Applies the commands that begin an epoch, set the payout fence, and confirm what the site has inherited. */
final class SiteHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();
    private static final long NS_PER_MS = 1_000_000;

    private final ExchangeState state;
    private final SiteState site;
    private final Requester requester;
    private final ApprovalGate gate;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;

    SiteHandler(
        final ExchangeState state,
        final Requester requester,
        final ApprovalGate gate,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.site = state.site;
        this.requester = requester;
        this.gate = gate;
        this.events = events;
        this.outcome = outcome;
    }

    CommandOutcome beginEpoch(final long tokenDigest)
    {
        if (0 == tokenDigest || !state.recovery.phase().isClosedForRestore())
        {
            return reject(RejectCode.INVALID_COMBINATION);
        }
        // The epoch follows the clock, so that two restores of one backup differ.
        site.epoch = Math.max(site.epoch + 1, state.nowNs / NS_PER_MS);
        site.requestFloorNs = state.nowNs;
        site.inheritedUntilNs = state.nowNs;
        site.tokenDigest = tokenDigest;
        site.correctorSessionId = NULL_VALUE;
        site.areKeysLocked = true;
        state.withdrawals.markAll(true);
        site.requireLegal(state.isClosed());
        emit(SiteChange.EPOCH_BEGUN, NULL_VALUE, NO_REQUEST_ID);
        return outcome;
    }

    CommandOutcome claim(final long tokenDigest)
    {
        if (0 == site.tokenDigest || tokenDigest != site.tokenDigest)
        {
            return reject(RejectCode.INVALID_REFERENCE_DATA);
        }
        site.correctorSessionId = requester.sessionId;
        site.requireLegal(state.isClosed());
        return outcome;
    }

    /**
     * Unlocks the API keys and raises the request floor again, because the old nodes may have answered requests after
     * the backup was prepared.
     */
    CommandOutcome unlockKeys()
    {
        if (!site.areKeysLocked)
        {
            return outcome.duplicate();
        }
        site.areKeysLocked = false;
        site.requestFloorNs = state.nowNs;
        for (int accountIndex = 0; accountIndex < state.ubs.accountCount(); accountIndex++)
        {
            state.ubs.accountAt(accountIndex).onOrderForgotten(state.nowNs - 1);
        }
        emit(SiteChange.KEYS_UNLOCKED, NULL_VALUE, NO_REQUEST_ID);
        return outcome;
    }

    /**
     * Unlocks the API keys once the closure is weaker than RESTORE, and drops the restore's token once the exchange
     * opens.
     */
    void onClosureChanged()
    {
        if (site.areKeysLocked && state.closure.code() < ClosureReason.RESTORE.code())
        {
            unlockKeys();
        }
        if (!state.isClosed())
        {
            site.tokenDigest = 0;
            site.correctorSessionId = NULL_VALUE;
        }
        site.requireLegal(state.isClosed());
    }

    CommandOutcome setFence(final boolean isFenced, final boolean isApproved)
    {
        if (isFenced == site.isFenced)
        {
            return outcome.duplicate();
        }
        if (!isFenced && ClosureReason.SUPERSEDED == state.closure)
        {
            return reject(RejectCode.EXCHANGE_CLOSED);
        }
        if (!isFenced && !isApproved && state.recovery.needsSecondPerson(requester))
        {
            return reject(gate.requestFenceLift());
        }
        site.isFenced = isFenced;
        emit(isFenced ? SiteChange.FENCE_SET : SiteChange.FENCE_LIFTED, NULL_VALUE, NO_REQUEST_ID);
        return outcome;
    }

    CommandOutcome confirmHolds(final long accountId, final RequestId transferId)
    {
        final PendingWithdrawals withdrawals = state.withdrawals;
        final int countBefore = withdrawals.unconfirmedCount();
        final int pending = withdrawals.find(accountId, transferId);
        if (PendingWithdrawals.NONE != pending)
        {
            withdrawals.mark(pending, false);
        }
        else if (NULL_VALUE == accountId && transferId.isSame(NO_REQUEST_ID))
        {
            withdrawals.markAll(false);
        }
        else
        {
            return reject(RejectCode.UNKNOWN_TRANSFER);
        }
        if (countBefore == withdrawals.unconfirmedCount())
        {
            return outcome.duplicate();
        }
        emit(SiteChange.HOLDS_CONFIRMED, accountId, transferId);
        return outcome.withConfirmedHolds(countBefore - withdrawals.unconfirmedCount());
    }

    private void emit(final SiteChange change, final long accountId, final RequestId transferId)
    {
        events.onSiteChanged(change, site.epoch, accountId, transferId, state.closure, state.nextTradeId - 1);
    }

    private CommandOutcome reject(final RejectCode code)
    {
        events.onCommandRejected(code, NULL_VALUE, NULL_VALUE, 0, 0, NO_REQUEST_ID);
        return outcome.reject(code);
    }
}
