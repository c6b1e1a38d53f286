package io.lockstep.core;

import io.lockstep.core.book.BookAllocator;
import io.lockstep.core.book.Books;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.limit.DeadMansSwitches;
import io.lockstep.core.limit.FillLimits;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.limit.LimitTable;
import io.lockstep.core.limit.OrderCountLimiter;
import io.lockstep.core.limit.OrderRateLimiter;
import io.lockstep.core.money.PendingWithdrawals;
import io.lockstep.core.money.TransferLog;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.order.OrderRegistry;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.feature.Feature;

/**
 * The replicated state of the core. Everything that a later command depends on must be here, because snapshots save
 * nothing else of the core.
 */
final class ExchangeState
{
    /** A new instrument opens at most this many balances in the revenue account. */
    static final int REVENUE_BALANCES = 2;

    final ReferenceData referenceData = new ReferenceData();
    final UBSCore ubs = new UBSCore();
    final BookAllocator memory = new BookAllocator(ubs, referenceData);
    final Books books = new Books(memory);
    final OrderRegistry orders = new OrderRegistry(ubs, referenceData, memory);
    final OrderLists lists = new OrderLists();
    final DeadMansSwitches countdowns = new DeadMansSwitches(ubs, ExchangeLimits.MAX_COUNTDOWNS);
    final OrderRateLimiter orderRates = new OrderRateLimiter();
    final OrderCountLimiter orderCounts = new OrderCountLimiter(memory, lists);
    final FillLimits fillLimits = new FillLimits();
    final LimitTable limits = new LimitTable();
    final MakerProtectionTable protections = new MakerProtectionTable();
    final SessionRegistry sessions = new SessionRegistry();
    final ApiKeyTable apiKeys = new ApiKeyTable();
    final Approvals approvals = new Approvals();
    final SiteState site = new SiteState();
    final RecoveryPolicy recovery = new RecoveryPolicy(this);
    final RetentionClock retention = new RetentionClock();
    final SettlementLag lag = new SettlementLag();
    final TransferLog transfers;
    final PendingWithdrawals withdrawals;
    /** Identifies the event chain; 0 before genesis. */
    long chainId;
    /** Commands of higher feature levels are rejected, so that nodes of an older release can share the cluster. */
    int featureLevel;
    /** Cluster time of the current command. It never decreases. */
    long nowNs;
    ClosureReason closure = ClosureReason.NONE;
    /** No majority of the nodes has room on its disk. */
    boolean isDiskFull;
    long nextOrderId = 1;
    long nextTradeId = 1;
    /** Index of the account that fees are paid into. */
    int revenue = UBSCore.NO_ACCOUNT;

    ExchangeState()
    {
        this(ExchangeLimits.MAX_TRANSFERS, ExchangeLimits.MAX_PENDING_WITHDRAWALS);
    }

    ExchangeState(final int maxTransfers, final int maxPendingWithdrawals)
    {
        transfers = new TransferLog(maxTransfers);
        withdrawals = new PendingWithdrawals(maxPendingWithdrawals);
    }

    boolean isInitialised()
    {
        return 0 != chainId;
    }

    boolean isClosed()
    {
        return ClosureReason.NONE != closure;
    }

    /** Returns why no order may be placed or moved now, or NONE. */
    RejectCode checkTrading()
    {
        if (isClosed())
        {
            return RejectCode.EXCHANGE_CLOSED;
        }
        return isDiskFull || lag.isAboveLimit(nowNs) || orders.tradedIds().isFull() ? RejectCode.BUSY : RejectCode.NONE;
    }

    void featureLevel(final int featureLevel)
    {
        this.featureLevel = featureLevel;
        orders.keepsTradedIds(Feature.TRADED_IDS.isOn(featureLevel));
    }

    /**
     * Sets a limit. Most rules read their limit from the table, but the settlement lag and the transfer log keep state
     * that depends on theirs.
     */
    void limit(final LimitKind kind, final long value)
    {
        limits.set(kind, value);
        if (LimitKind.SETTLEMENT_LAG == kind)
        {
            lag.limitSeconds((int)value);
        }
        else if (LimitKind.TRANSFER_CAPACITY == kind)
        {
            transfers.capacity((int)value);
        }
    }

    void begin(final long chainId)
    {
        this.chainId = chainId;
        // Client order id hashes are salted with a secret derived from the chain id. Traders do not know the chain id,
        // so they cannot choose ids that collide.
        orders.idSecret(Hashing64.finish(chainId));
        if (isInitialised())
        {
            revenue = ubs.createAccount(ExchangeLimits.REVENUE_ACCOUNT_ID, 0).accountIndex();
        }
    }

    void open(final Instrument instrument)
    {
        books.open(instrument);
        instrument.revenueHandles(
            ubs.openBalance(revenue, instrument.baseAssetId()), ubs.openBalance(revenue, instrument.quoteAssetId()));
    }
}
