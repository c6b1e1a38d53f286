package io.lockstep.core;

import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The settings that keep the exchange within its stores, disks and memory. The caller records each change. */
public final class CapacityHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeState state;
    private final ExchangeStateMachine core;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;

    CapacityHandler(
        final ExchangeState state,
        final ExchangeStateMachine core,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.core = core;
        this.events = events;
        this.outcome = outcome;
    }

    /** @param limitCode see {@link LimitKind}. */
    public CommandOutcome setLimit(final int limitCode, final long value)
    {
        final LimitKind kind = LimitKind.find(limitCode);
        final boolean isValid =
            null != kind && kind.isKnownAt(state.featureLevel) && kind.isValid(value) && value >= usage(kind);
        if (isChange(isValid, isValid && value == state.limits.get(kind)))
        {
            state.limit(kind, value);
        }
        return outcome;
    }

    /** A limit cannot go below this. Each held withdrawal has a place reserved for its completion. */
    private int usage(final LimitKind kind)
    {
        return LimitKind.TRANSFER_CAPACITY == kind ? state.transfers.size() + state.withdrawals.size() : 0;
    }

    /** New orders are rejected while the disks are full. */
    public CommandOutcome setDiskGuard(final boolean isDiskFull, final boolean isKnownFlag)
    {
        if (isChange(isKnownFlag, isDiskFull == state.isDiskFull))
        {
            state.isDiskFull = isDiskFull;
        }
        return outcome;
    }

    /** Whether full disks are why no order may be placed or moved now. */
    public boolean isDiskGuardRejecting()
    {
        return state.isDiskFull && !state.isClosed();
    }

    public boolean isDiskFull()
    {
        return state.isDiskFull;
    }

    /** Returns the number of money commands retained for deduplication. */
    public int transferCount()
    {
        return state.transfers.size();
    }

    public int transferCapacity()
    {
        return state.transfers.capacity();
    }

    /** The revoked keys count too. */
    public int apiKeyCount()
    {
        return state.apiKeys.size();
    }

    /** The highest total of any asset, in minor units. A deposit cannot raise it beyond {@link Long#MAX_VALUE}. */
    public long largestAssetTotal()
    {
        long total = 0;
        for (int assetId = 1; assetId < state.referenceData.assetIdLimit(); assetId++)
        {
            total = Math.max(total, state.ubs.netDeposits(assetId));
        }
        return total;
    }

    private boolean isChange(final boolean isValid, final boolean isCurrent)
    {
        if (!core.beginChange())
        {
            return false;
        }
        if (!isValid)
        {
            events.onCommandRejected(RejectCode.INVALID_REFERENCE_DATA, NULL_VALUE, NULL_VALUE, 0, 0, NO_REQUEST_ID);
            outcome.reject(RejectCode.INVALID_REFERENCE_DATA);
        }
        else if (isCurrent)
        {
            outcome.duplicate();
        }
        return isValid && !isCurrent;
    }

    public int tradedIdCount()
    {
        return state.orders.tradedIds().size();
    }
}
