package io.lockstep.core;

import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The settings that keep the exchange within its stores, disks and memory. The caller records each change. */
public final class CapacityHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();
    private static final int MIN_TRANSFERS = 1_000;
    private static final int MAX_TRANSFERS = 64_000_000;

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

    /** Limits the settlement lag, above which new orders are rejected. */
    public CommandOutcome setLagLimit(final int maxLagSeconds)
    {
        if (isChange(SettlementLag.isValidLimit(maxLagSeconds), maxLagSeconds == state.lag.limitSeconds()))
        {
            state.lag.limitSeconds(maxLagSeconds);
        }
        return outcome;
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

    public CommandOutcome setTransferCapacity(final int capacity)
    {
        // Each held withdrawal has a place reserved for its completion.
        final int usedCount = state.transfers.size() + state.withdrawals.size();
        final boolean isValid = capacity >= Math.max(MIN_TRANSFERS, usedCount) && capacity <= MAX_TRANSFERS;
        if (isChange(isValid, capacity == state.transfers.capacity()))
        {
            state.transfers.capacity(capacity);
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
