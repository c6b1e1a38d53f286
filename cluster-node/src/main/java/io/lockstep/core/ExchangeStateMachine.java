package io.lockstep.core;

import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.command.Requester;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.money.PendingWithdrawals;
import io.lockstep.core.money.TransferLog;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * The exchange's balances and order books as one deterministic state machine, and the entry point of the core.
 * <p>
 * A command is validated completely first, so a rejected command changes nothing. Then funds are held, orders are
 * matched and trades are settled. {@link ExchangeEvents} receives every change, and the {@link CommandOutcome} is the
 * result.
 * <p>
 * The caller supplies the time. Single-threaded; allocates nothing after warm-up.
 */
public final class ExchangeStateMachine
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeEvents events;
    private final ExchangeState state = new ExchangeState();
    private final CommandOutcome outcome = new CommandOutcome();
    private final StateWalker traversal = new StateWalker(state);
    private final StateHasher hasher = new StateHasher();
    private final OrderCommandHandler orders;
    private final OrderListHandler orderLists;
    private final TrailingStopHandler trailingStops;
    private final QuoteHandler quotes;
    private final BulkCancelHandler bulkCancels;
    private final DisconnectHandler disconnects;
    private final MakerProtectionHandler protections;
    private final InstrumentStatusHandler instruments;
    private final InstrumentUpdateHandler instrumentUpdates;
    private final MoneyCommandHandler money;
    private final AdminCommandHandler administration;
    private final ApiKeyHandler apiKeys;
    private final FeatureLevelHandler levels;
    private final Requester requester = new Requester();
    private final CreationHandler creations;
    private final SiteHandler site;
    private final ClosureHandler closures;
    private final ApprovalHandler approvals;
    private final CapacityHandler capacities;
    private final CommandPrefetcher prefetcher = new CommandPrefetcher(state);
    private final KnownIds knownIds = new KnownIds(state);

    public ExchangeStateMachine(final ExchangeEvents events)
    {
        this.events = events;
        final MatchingEngine engine = new MatchingEngine(state, events);
        orders = new OrderCommandHandler(state, engine, events, outcome);
        orderLists = new OrderListHandler(state, engine, orders, events, outcome);
        trailingStops = new TrailingStopHandler(state, engine, orders, events, outcome);
        quotes = new QuoteHandler(state, engine, orders, events, outcome);
        bulkCancels = new BulkCancelHandler(state, engine, events, outcome);
        disconnects = new DisconnectHandler(state, engine);
        protections = engine.protections;
        instrumentUpdates = new InstrumentUpdateHandler(state, engine, events, outcome);
        instruments = new InstrumentStatusHandler(state, engine, bulkCancels, events, outcome);
        final ApprovalGate gate = new ApprovalGate(state, requester, events);
        apiKeys = new ApiKeyHandler(state, gate, events, outcome);
        levels = new FeatureLevelHandler(state, apiKeys, outcome);
        money = new MoneyCommandHandler(state, requester, gate, events, outcome);
        creations = new CreationHandler(state, events, outcome);
        site = new SiteHandler(state, requester, gate, events, outcome);
        closures = new ClosureHandler(state, engine, site, events, outcome);
        approvals = new ApprovalHandler(state, requester, gate, money, site, events, outcome);
        capacities = new CapacityHandler(state, this, events, outcome);
        administration = new AdminCommandHandler(state, bulkCancels, events, outcome);
    }

    /**
     * Advances cluster time: expires GTD orders, fires dead man's switches and evicts old transfers. Call it before
     * every command. A timestamp earlier than the current time leaves the time unchanged.
     */
    public void advanceTime(final long timestampNs)
    {
        final long nowNs = timeAt(timestampNs);
        state.retention.advance(state.nowNs, nowNs, timestampNs, state.featureLevel);
        state.nowNs = nowNs;
        state.transfers.expire(retentionTimeNs());
        state.orders.tradedIds().advanceTime(nowNs);
        bulkCancels.expireDue();
        bulkCancels.endCountdowns();
    }

    /** Returns the time that {@link #advanceTime} would set for this timestamp. */
    public long timeAt(final long timestampNs)
    {
        return Math.max(state.nowNs, timestampNs);
    }

    /** Returns the time that decides when money commands are evicted: cluster time, less any recent leap. */
    public long retentionTimeNs()
    {
        return state.retention.timeNs(state.nowNs);
    }

    /** Returns the cluster time of the current command, which never decreases. */
    public long nowNs()
    {
        return state.nowNs;
    }

    /**
     * Initialises the exchange. Until then all other commands are rejected with NOT_INITIALISED.
     *
     * @param id identifies the event chain; not 0.
     */
    public CommandOutcome genesis(final long id)
    {
        outcome.reset();
        if (state.isInitialised())
        {
            return id == state.chainId ? outcome.duplicate() : reject(RejectCode.ALREADY_EXISTS, NULL_VALUE);
        }
        if (0 == id)
        {
            return outcome.reject(RejectCode.INVALID_REFERENCE_DATA);
        }
        state.begin(id);
        events.onGenesis(id);
        return outcome;
    }

    /**
     * Initialises the exchange at a feature level that all nodes support. The level is ignored if the exchange is
     * already initialised.
     */
    public CommandOutcome genesis(final long id, final int featureLevel)
    {
        if (featureLevel < 0)
        {
            return outcome.reset().reject(RejectCode.INVALID_REFERENCE_DATA);
        }
        genesis(id);
        if (RejectCode.NONE == outcome.code() && !outcome.isDuplicate())
        {
            state.featureLevel(featureLevel);
        }
        return outcome;
    }

    /**
     * Enables the commands and rules of a feature level. A lower level is enabled already, so a set-up program of an
     * earlier release, which asks for that release's latest level, also succeeds on a new exchange.
     *
     * @param featureLevel negative for a level that this release does not know.
     */
    public CommandOutcome setFeatureLevel(final int featureLevel)
    {
        return beginChange() ? levels.set(featureLevel) : outcome;
    }

    /** Completes {@link #setFeatureLevel}. It is a separate step, because its events follow the record of the raise. */
    public void migrateFrom(final int earlierLevel)
    {
        levels.migrateFrom(earlierLevel);
    }

    /** Returns the enabled feature level; 0 allows only the commands of the first release. */
    public int featureLevel()
    {
        return state.featureLevel;
    }

    /** Resets the outcome. Before genesis, rejects the command and returns false. */
    private boolean begin()
    {
        outcome.reset();
        if (!state.isInitialised())
        {
            outcome.reject(RejectCode.NOT_INITIALISED);
        }
        return state.isInitialised();
    }

    /** Like {@link #begin}, for administration that no API key may do after a restore. */
    boolean beginChange()
    {
        return begin() && passes(!state.recovery.isDistrusted(requester), RejectCode.EXCHANGE_CLOSED, NULL_VALUE);
    }

    /** Rejects the command unless the check holds. */
    private boolean passes(final boolean holds, final RejectCode code, final long accountId)
    {
        if (!holds)
        {
            reject(code, accountId);
        }
        return holds;
    }

    /** @param isOpenToKeys whether an API key may send this form of the command after a restore. */
    private boolean beginChange(final boolean isOpenToKeys)
    {
        return isOpenToKeys ? begin() : beginChange();
    }

    /** Creates an asset. The command is a duplicate if an identical asset exists. */
    public CommandOutcome createAsset(final Asset asset)
    {
        return beginChange() ? creations.createAsset(asset) : outcome;
    }

    /** Creates an instrument. The command is a duplicate if an identical instrument exists. */
    public CommandOutcome createInstrument(final InstrumentDefinition definition)
    {
        return beginChange() ? creations.createInstrument(definition) : outcome;
    }

    /** Creates an account; an identical one is a duplicate. Fee group 0 pays each instrument's own rates. */
    public CommandOutcome createAccount(final long accountId, final int feeGroupId)
    {
        return begin() ? creations.createAccount(accountId, feeGroupId, requester) : outcome;
    }

    private CommandOutcome reject(final RejectCode code, final long accountId)
    {
        return reject(code, accountId, 0, 0);
    }

    private CommandOutcome reject(
        final RejectCode code, final long accountId, final int instrumentId, final int assetId)
    {
        events.onCommandRejected(code, accountId, NULL_VALUE, instrumentId, assetId, NO_REQUEST_ID);
        return outcome.reject(code);
    }

    public CommandOutcome deposit(final MoneyCommand command)
    {
        return begin() ? money.move(command, BalanceReason.DEPOSIT) : outcome;
    }

    /** Withdraws in a single step. The outcome has the resulting balance. */
    public CommandOutcome withdraw(final MoneyCommand command)
    {
        return begin() ? money.move(command, BalanceReason.WITHDRAWAL) : outcome;
    }

    /** Places an order. A resent command is a duplicate, and its outcome has the order's current state. */
    public CommandOutcome placeOrder(final PlaceOrder command)
    {
        return begin() ? orders.place(command) : outcome;
    }

    /** Cancels an order. The command is a duplicate if the order is already cancelled. */
    public CommandOutcome cancelOrder(final OrderReference command)
    {
        return begin() ? orders.cancel(command) : outcome;
    }

    /** Places a trailing stop. A resent command is a duplicate, and its outcome has the order's current state. */
    public CommandOutcome placeTrailingStop(final PlaceTrailingStop command)
    {
        return begin() ? trailingStops.place(command) : outcome;
    }

    /** Places an order list atomically. A resent command is a duplicate, and its outcome has the orders' states. */
    public CommandOutcome placeOrderList(final PlaceOrderList command)
    {
        return begin() ? orderLists.place(command) : outcome;
    }

    /** Cancels the open orders of a list. The command is a duplicate if the list is already cancelled. */
    public CommandOutcome cancelOrderList(final ListReference command)
    {
        return begin() ? orderLists.cancel(command) : outcome;
    }

    /** Cancels an order and places a new one, atomically. */
    public CommandOutcome replaceOrder(final ReplaceOrder command)
    {
        return begin() ? orders.replace(command) : outcome;
    }

    /** Reduces an order's quantity. The order keeps its time priority. */
    public CommandOutcome amendOrder(final AmendOrder command)
    {
        return begin() ? orders.amend(command) : outcome;
    }

    /** Changes an order's price. The order keeps its id and loses its time priority. */
    public CommandOutcome moveOrder(final MoveOrder command)
    {
        return begin() ? orders.move(command) : outcome;
    }

    /** Replaces an account's quotes in one instrument, atomically. The outcome has the quote at each level. */
    public CommandOutcome replaceQuotes(final ReplaceQuotes command)
    {
        return begin() ? quotes.replace(command) : outcome;
    }

    /** Looks up the open quote at each level of a command, and returns them in the outcome. Emits no event. */
    public CommandOutcome queryQuotes(final ReplaceQuotes command)
    {
        return begin() ? quotes.query(command) : outcome;
    }

    /** Cancels an account's open orders. The outcome has their number. */
    public CommandOutcome massCancel(final MassCancel command)
    {
        return begin() ? bulkCancels.massCancel(command) : outcome;
    }

    /** Arms, restarts or disarms an account's dead man's switch. */
    public CommandOutcome cancelAllAfter(final CancelAllAfter command)
    {
        return begin() ? bulkCancels.cancelAllAfter(command) : outcome;
    }

    /** Sets or resets a maker protection. A quantity of 0 removes it. */
    public CommandOutcome setMakerProtection(
        final long accountId, final int instrumentId, final long maxQuantity, final long intervalNs)
    {
        if (!begin())
        {
            return outcome;
        }
        final RejectCode code = protections.set(accountId, instrumentId, maxQuantity, intervalNs);
        return RejectCode.NONE == code ? outcome : reject(code, accountId, instrumentId, 0);
    }

    /** Names the session of the next command, to which its orders with a connection id are bound. */
    public void sessionId(final long sessionId)
    {
        state.sessions.currentSessionId(sessionId);
    }

    /** Cancels an account's open orders with a connection id. The outcome has their number. */
    public CommandOutcome cancelConnectionOrders(final long accountId, final long connectionId)
    {
        final int accountIndex = state.ubs.accountIndex(accountId);
        return begin() && passes(UBSCore.NO_ACCOUNT != accountIndex, RejectCode.UNKNOWN_ACCOUNT, accountId) ?
            outcome.withCancelledOrders(disconnects.cancelConnection(accountIndex, connectionId)) : outcome;
    }

    /** Returns whether a closed session leaves bound orders. If so, {@link #cancelSessionOrders} must follow. */
    public boolean closeSession(final long sessionId)
    {
        return disconnects.collectSession(sessionId);
    }

    public CommandOutcome cancelSessionOrders()
    {
        return outcome.reset().withCancelledOrders(disconnects.cancelCollected());
    }

    /** Cancels all open orders of an account whose last trading session has closed. Ignores an unknown account. */
    public void cancelOnDisconnect(final long accountId)
    {
        final int accountIndex = state.ubs.accountIndex(accountId);
        if (UBSCore.NO_ACCOUNT != accountIndex)
        {
            bulkCancels.cancelAll(accountIndex, 0, null, CloseReason.DISCONNECT);
        }
    }

    /** Changes an account's status or fee group, or cancels all its orders. The outcome has the number cancelled. */
    public CommandOutcome updateAccount(final AccountUpdate command)
    {
        final boolean isStop =
            !command.hasFeeGroup && (!command.hasStatus || AccountStatus.SUSPENDED == command.status);
        return beginChange(isStop) ? administration.updateAccount(command) : outcome;
    }

    /**
     * Changes an instrument's status. The outcome has the number of orders cancelled.
     *
     * @param status null for an unknown enum code.
     */
    public CommandOutcome setInstrumentStatus(final int instrumentId, final InstrumentStatus status)
    {
        return beginChange(InstrumentStatus.HALT == status) ? instruments.setStatus(instrumentId, status) : outcome;
    }

    /** Halts every instrument that is TRADING or POST_ONLY. The command is a duplicate if there is none. */
    public CommandOutcome haltTrading()
    {
        return begin() ? instruments.haltTrading() : outcome;
    }

    /** Undoes {@link #haltTrading} for each instrument whose status was not set since. A duplicate if there is none. */
    public CommandOutcome resumeTrading()
    {
        return beginChange() ? instruments.resumeTrading() : outcome;
    }

    /** Changes an instrument's trading rules. The command is a duplicate if it has these rules already. */
    public CommandOutcome updateInstrument(final InstrumentUpdate update)
    {
        return beginChange() ? instrumentUpdates.update(update) : outcome;
    }

    /** Replaces an instrument's last price until its next trade. It is a duplicate if that is the price already. */
    public CommandOutcome setReferencePrice(final int instrumentId, final long price)
    {
        return beginChange() ? instrumentUpdates.setReferencePrice(instrumentId, price) : outcome;
    }

    /**
     * Sets fee rates, in parts per million. A negative maker rate is a rebate.
     *
     * @param feeGroupId 0 for the instrument's own rates.
     * @param instrumentId 0 for the group's default rates.
     */
    public CommandOutcome setFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        return beginChange() ? administration.setFees(feeGroupId, instrumentId, makerFeePpm, takerFeePpm) : outcome;
    }

    /**
     * Limits how many orders an account may place, by cluster time. A limit of 0 is unlimited; -1 selects the
     * exchange-wide limit.
     *
     * @param accountId NULL_VALUE to set the exchange-wide limits.
     */
    public CommandOutcome setOrderRates(final long accountId, final int perTenSeconds, final int perDay)
    {
        return beginChange() ? administration.setOrderRates(accountId, perTenSeconds, perDay) : outcome;
    }

    /**
     * Limits the open orders of each account, and the amendments of an order.
     *
     * @param instrumentId 0 for the limits over all instruments.
     */
    public CommandOutcome setOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        return beginChange() ? administration.setOrderLimits(instrumentId, limits) : outcome;
    }

    /**
     * Limits the fills of one incoming order. A limit of 0 is unlimited; -1 selects the exchange-wide limit.
     *
     * @param instrumentId 0 to set the exchange-wide limit.
     */
    public CommandOutcome setFillLimit(final int instrumentId, final int maxFills)
    {
        return beginChange() ? administration.setFillLimit(instrumentId, maxFills) : outcome;
    }

    public CapacityHandler capacities()
    {
        return capacities;
    }

    public SettlementLag settlementLag()
    {
        return state.lag;
    }

    /**
     * Stores a new or changed API key.
     *
     * @param action null for an unknown enum code.
     * @param key its version is the one to replace, or for RESTORE the one to set.
     */
    public CommandOutcome putApiKey(final ApiKeyAction action, final ApiKeyState key)
    {
        // An import comes from the gateway's key file, and not from a request.
        return beginChange(ApiKeyAction.IMPORT == action) ? apiKeys.put(action, key) : outcome;
    }

    public void apiKeyListener(final ApiKeyListener listener)
    {
        state.apiKeys.listener(listener);
    }

    /** Revokes an API key for good, even an unknown one. The command is a duplicate if the key is revoked. */
    public CommandOutcome revokeApiKey(final long digestHigh, final long digestLow)
    {
        return begin() ? apiKeys.revoke(digestHigh, digestLow) : outcome;
    }

    /**
     * Opens, renews or closes a listen key.
     *
     * @param action null for an unknown enum code.
     * @param key has the API key's digest, account and version, and the time at which the listen key was opened.
     */
    public CommandOutcome changeListenKey(final ListenKeyAction action, final ApiKeyState key)
    {
        return begin() ? apiKeys.changeListenKey(action, key) : outcome;
    }

    /** Transfers between two accounts. The outcome has the payer's resulting balance. */
    public CommandOutcome transfer(final MoneyCommand command)
    {
        return begin() ? money.move(command, BalanceReason.TRANSFER_OUT) : outcome;
    }

    /** First phase of a withdrawal: holds the amount. The outcome has the resulting balance. */
    public CommandOutcome holdWithdrawal(final MoneyCommand command)
    {
        return begin() ? money.move(command, BalanceReason.WITHDRAWAL_HOLD) : outcome;
    }

    /** Second phase of a withdrawal: settles or releases the held amount. The outcome has the resulting balance. */
    public CommandOutcome completeWithdrawal(final WithdrawalCompletion command)
    {
        return begin() ? money.complete(command) : outcome;
    }

    /** Applies an administrator's correction. The outcome has the resulting balance. */
    public CommandOutcome adjustBalance(final MoneyCommand command)
    {
        return begin() ? money.move(command, BalanceReason.ADJUSTMENT) : outcome;
    }

    /** Returns the sender of the next money or administrative command, which the caller fills in. */
    public Requester requester()
    {
        return requester;
    }

    /**
     * Rejects orders, withdrawals and transfers until {@link #openExchange}.
     *
     * @param reason null for an unknown enum code.
     * @param idFloor the lowest id of the next order and of the next trade.
     */
    public CommandOutcome closeExchange(final ClosureReason reason, final long idFloor)
    {
        return begin() ? closures.close(reason, idFloor, requester) : outcome;
    }

    public CommandOutcome openExchange()
    {
        return beginEndOfRestore() ? closures.open() : outcome;
    }

    private boolean beginEndOfRestore()
    {
        return beginChange() &&
            passes(state.recovery.mayEndCorrections(requester), RejectCode.UNAUTHORISED, NULL_VALUE);
    }

    public ClosureReason closure()
    {
        return state.closure;
    }

    /** Begins the epoch of a restore or a promotion. The exchange must be closed for a restore. */
    public CommandOutcome beginEpoch(final long tokenDigest)
    {
        return beginChange() ? site.beginEpoch(tokenDigest) : outcome;
    }

    /** Lets the requester's session send corrections without approval, if the digest matches the epoch's token. */
    public CommandOutcome claimRestore(final long tokenDigest)
    {
        return beginChange() ? site.claim(tokenDigest) : outcome;
    }

    public CommandOutcome unlockKeys()
    {
        return beginEndOfRestore() ? site.unlockKeys() : outcome;
    }

    /** @param isKnown false when the command had an unknown enum code for {@code isFenced}. */
    public CommandOutcome setPayoutFence(final boolean isFenced, final boolean isKnown)
    {
        return beginChange() && passes(isKnown, RejectCode.INVALID_ENUM_VALUE, NULL_VALUE) ?
            site.setFence(isFenced, false) : outcome;
    }

    /** Confirms one inherited hold, or all of them for NULL_VALUE and an empty id. The outcome has their number. */
    public CommandOutcome confirmHolds(final long accountId, final RequestId transferId)
    {
        return beginChange() ? site.confirmHolds(accountId, transferId) : outcome;
    }

    /** Callers outside the core must only read it. */
    public SiteState site()
    {
        return state.site;
    }

    public RecoveryPolicy recovery()
    {
        return state.recovery;
    }

    /** Whether the requester repeats a change that a restore has lost. */
    public boolean isCorrection()
    {
        return state.recovery.isCorrection(requester);
    }

    /** Whether a hold is pending, comes from an earlier epoch, and has not been confirmed. */
    public boolean isUnconfirmed(final long accountId, final RequestId transferId)
    {
        final int pending = state.withdrawals.find(accountId, transferId);
        return PendingWithdrawals.NONE != pending && state.withdrawals.isUnconfirmed(pending);
    }

    public KnownIds knownIds()
    {
        return knownIds;
    }

    /** Whether a money command was applied in an earlier epoch. */
    public boolean isInherited(final long accountId, final RequestId transferId)
    {
        final int index = state.transfers.find(accountId, transferId);
        return TransferLog.NONE != index && state.transfers.appliedTimeNs(index) <= state.site.inheritedUntilNs;
    }

    public int unconfirmedHoldCount()
    {
        return state.withdrawals.unconfirmedCount();
    }

    /** As {@link #setApprovalRule}, for deposits and transfers. */
    public CommandOutcome setTransferRule(final int assetId, final long depositsAbove, final long transfersAbove)
    {
        return beginChange() ?
            approvals.setRule(ApprovalKind.TRANSFER_RULE, assetId, depositsAbove, transfersAbove) : outcome;
    }

    /** Sets the amounts of an asset above which a second person must approve. NULL_VALUE stands for no threshold. */
    public CommandOutcome setApprovalRule(final int assetId, final long adjustmentsAbove, final long withdrawalsAbove)
    {
        return beginChange() ?
            approvals.setRule(ApprovalKind.RULE, assetId, adjustmentsAbove, withdrawalsAbove) : outcome;
    }

    /**
     * Approves or declines a command that needs a second person.
     *
     * @param isKnown false when the command had an unknown enum code for {@code isApproved}.
     */
    public CommandOutcome decideApproval(final long approvalId, final boolean isApproved, final boolean isKnown)
    {
        if (!beginChange(!isApproved) || !passes(isKnown, RejectCode.INVALID_ENUM_VALUE, NULL_VALUE))
        {
            return outcome;
        }
        return isApproved ? approvals.approve(approvalId) : approvals.decline(approvalId);
    }

    /** Looks up an order and returns it in the outcome. Emits no event. */
    public CommandOutcome queryOrder(final OrderReference query)
    {
        return begin() ? orders.query(query) : outcome;
    }

    /**
     * Looks up the orders of one command, which have consecutive ids. The outcome omits evicted orders. Emits no event.
     *
     * @param count at most the number of orders in a list.
     */
    public CommandOutcome queryOrders(final long accountId, final long firstOrderId, final int count)
    {
        return begin() ? orders.query(accountId, firstOrderId, count) : outcome;
    }

    /** Returns WITHDRAWAL_HOLD while an applied hold is pending, then WITHDRAWAL_SETTLE or WITHDRAWAL_RELEASE. */
    public BalanceReason withdrawalState(final long accountId, final RequestId transferId)
    {
        return money.withdrawalState(accountId, transferId);
    }

    /** Records that the stored result of a rejected order, a move or quotes was evicted, so a resend is now stale. */
    public void onVerdictEvicted(final long accountId, final long requestTimeNs)
    {
        final Account account = state.ubs.account(accountId);
        if (null != account)
        {
            account.onOrderForgotten(requestTimeNs);
        }
    }

    /** Computes the state hash, emits it as an event and returns it. The hash is unsigned. */
    public long takeStateHash()
    {
        final long stateHash = stateHash();
        events.onStateHashTaken(stateHash);
        return stateHash;
    }

    /** Computes the state hash. This reads the whole state and allocates. */
    public long stateHash()
    {
        visit(hasher.reset());
        return hasher.hash();
    }

    /** Passes the whole state to a visitor, in the order that {@link StateVisitor} describes. This allocates. */
    public void visit(final StateVisitor visitor)
    {
        traversal.visit(visitor);
    }

    /** Returns the accounts and balances. Callers outside the core must only read them. */
    public UBSCore balances()
    {
        return state.ubs;
    }

    public ReferenceData referenceData()
    {
        return state.referenceData;
    }

    /** For invariant checks in tests. */
    ExchangeState state()
    {
        return state;
    }

    public CommandPrefetcher prefetcher()
    {
        return prefetcher;
    }

    /** Returns the off-heap bytes used by the records of accounts, balances, orders, transfers and API keys. */
    public long recordBytes()
    {
        return state.ubs.recordBytes() + state.memory.recordBytes() + state.orders.closed().recordBytes() +
            state.transfers.recordBytes() + state.apiKeys.recordBytes();
    }

    public int openOrderCount()
    {
        return state.orders.openCount();
    }

    public int pendingWithdrawalCount()
    {
        return state.withdrawals.size();
    }

    /** Returns the id of the event chain; 0 before genesis. */
    public long chainId()
    {
        return state.chainId;
    }

    public long nextOrderId()
    {
        return state.nextOrderId;
    }

    public long nextTradeId()
    {
        return state.nextTradeId;
    }

    /** Starts restoring a snapshot and returns the receiver of its records. This state machine must be new. */
    public StateRestorer restore()
    {
        return new StateRestorer(state, this);
    }
}
