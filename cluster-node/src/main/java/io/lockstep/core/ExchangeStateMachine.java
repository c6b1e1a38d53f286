package io.lockstep.core;

import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * The exchange: balances and order books as one deterministic state machine. Adapters call this class.
 * <p>
 * A command is first checked completely. A refused command changes nothing. Then funds are held, orders are matched and
 * trades are settled. {@link ExchangeEvents} gets every change, and the {@link CommandOutcome} is the result.
 * <p>
 * The caller supplies the time. Single-threaded; allocates nothing after warm-up.
 */
public final class ExchangeStateMachine
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeEvents events;
    private final ExchangeState state = new ExchangeState();
    private final CommandOutcome outcome = new CommandOutcome();
    private final StateWalk walk = new StateWalk(state);
    private final StateHasher hasher = new StateHasher();
    private final OrderDesk orders;
    private final OrderListDesk orderLists;
    private final TrailingStopDesk trailingStops;
    private final OrderSweep sweep;
    private final InstrumentDesk instruments;
    private final Treasury treasury;
    private final Administration administration;
    private final Lookahead lookahead = new Lookahead(state);

    /** @param events receiver of all changes. */
    public ExchangeStateMachine(final ExchangeEvents events)
    {
        this.events = events;
        final MatchingEngine engine = new MatchingEngine(state, events);
        orders = new OrderDesk(state, engine, events, outcome);
        orderLists = new OrderListDesk(state, engine, orders, events, outcome);
        trailingStops = new TrailingStopDesk(state, engine, orders, events, outcome);
        sweep = new OrderSweep(state, engine, events, outcome);
        instruments = new InstrumentDesk(state, engine, sweep, events, outcome);
        treasury = new Treasury(state, events, outcome);
        administration = new Administration(state, sweep, events, outcome);
    }

    /**
     * Set the time, expire orders that are due, end countdowns, and forget old transfers. Call it before every
     * command. A timestamp before the last one counts as the last one.
     *
     * @param timestampNs cluster time.
     */
    public void advanceTime(final long timestampNs)
    {
        state.nowNs = timeAt(timestampNs);
        state.transfers.expire(state.nowNs);
        sweep.expireDue();
        sweep.endCountdowns();
    }

    /**
     * @param timestampNs cluster time.
     * @return the time that {@link #advanceTime} would set, which never goes back.
     */
    public long timeAt(final long timestampNs)
    {
        return Math.max(state.nowNs, timestampNs);
    }

    /** @return cluster time of the current command, which never goes back. */
    public long nowNs()
    {
        return state.nowNs;
    }

    /**
     * Initialise the exchange. Before this, all other commands are refused with NOT_INITIALISED.
     *
     * @param id name of the event chain, not 0.
     * @return the outcome.
     */
    public CommandOutcome genesis(final long id)
    {
        outcome.reset();
        if (state.isInitialised())
        {
            return id == state.chainId ? outcome.duplicate() : refuse(RejectCode.ALREADY_EXISTS, NULL_VALUE);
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
     * Genesis of a cluster whose nodes all have this release, or a later one.
     *
     * @param id           name of the event chain, not 0.
     * @param featureLevel from 0. It is ignored when the chain has begun.
     * @return the outcome.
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
            state.featureLevel = featureLevel;
        }
        return outcome;
    }

    /**
     * Take the commands that later releases added.
     *
     * @param featureLevel not lower than the present one.
     * @return the outcome.
     */
    public CommandOutcome setFeatureLevel(final int featureLevel)
    {
        if (!begin())
        {
            return outcome;
        }
        if (featureLevel < state.featureLevel)
        {
            return outcome.reject(RejectCode.INVALID_REFERENCE_DATA);
        }
        if (featureLevel == state.featureLevel)
        {
            return outcome.duplicate();
        }
        state.featureLevel = featureLevel;
        return outcome;
    }

    /** @return level of the commands that are taken; 0 for those of the first release. */
    public int featureLevel()
    {
        return state.featureLevel;
    }

    /** Resets the outcome. Returns false, with a refusal, before genesis. */
    private boolean begin()
    {
        outcome.reset();
        if (!state.isInitialised())
        {
            outcome.reject(RejectCode.NOT_INITIALISED);
        }
        return state.isInitialised();
    }

    /**
     * @param asset to create. An equal asset that exists makes the command a duplicate.
     * @return the outcome.
     */
    public CommandOutcome createAsset(final Asset asset)
    {
        if (!begin())
        {
            return outcome;
        }
        if (asset.equals(state.referenceData.asset(asset.assetId())))
        {
            return outcome.duplicate();
        }
        final RejectCode code = state.referenceData.checkAsset(asset);
        if (RejectCode.NONE != code)
        {
            return refuse(code, NULL_VALUE, 0, asset.assetId());
        }
        state.referenceData.add(asset);
        events.onAssetCreated(asset);
        return outcome;
    }

    /**
     * @param definition of the instrument to create. An equal one that exists makes the command a duplicate.
     * @return the outcome.
     */
    public CommandOutcome createInstrument(final InstrumentDefinition definition)
    {
        if (!begin())
        {
            return outcome;
        }
        final Instrument known = state.referenceData.instrument(definition.instrumentId());
        if (null != known && known.definition().equals(definition))
        {
            return outcome.duplicate();
        }
        RejectCode code = state.referenceData.checkInstrument(definition);
        if (RejectCode.NONE == code && !state.ubs.hasRoomFor(ExchangeState.REVENUE_BALANCES))
        {
            code = RejectCode.BUSY;
        }
        if (RejectCode.NONE != code)
        {
            return refuse(code, NULL_VALUE, definition.instrumentId(), 0);
        }
        final Instrument instrument = state.referenceData.add(definition);
        state.open(instrument);
        events.onInstrumentCreated(instrument);
        return outcome;
    }

    /**
     * @param accountId  of the account to create. An equal one that exists makes the command a duplicate.
     * @param feeGroupId fee group; 0 pays the instrument's own rates.
     * @return the outcome.
     */
    public CommandOutcome createAccount(final long accountId, final int feeGroupId)
    {
        if (!begin())
        {
            return outcome;
        }
        final Account known = state.ubs.account(accountId);
        if (null != known)
        {
            return known.feeGroupId() == feeGroupId && state.revenue != known.accountIndex() ?
                outcome.duplicate() : refuse(RejectCode.ALREADY_EXISTS, accountId);
        }
        if (accountId < 1 || accountId > ExchangeLimits.MAX_ID || feeGroupId < 0)
        {
            return refuse(RejectCode.INVALID_REFERENCE_DATA, accountId);
        }
        if (state.ubs.accountCount() >= ExchangeLimits.MAX_ACCOUNTS)
        {
            return refuse(RejectCode.BUSY, accountId);
        }
        events.onAccountCreated(state.ubs.createAccount(accountId, feeGroupId));
        return outcome;
    }

    private CommandOutcome refuse(final RejectCode code, final long accountId)
    {
        return refuse(code, accountId, 0, 0);
    }

    private CommandOutcome refuse(
        final RejectCode code, final long accountId, final int instrumentId, final int assetId)
    {
        events.onCommandRejected(code, accountId, NULL_VALUE, instrumentId, assetId, NO_REQUEST_ID);
        return outcome.reject(code);
    }

    /**
     * @param command deposit.
     * @return the outcome, with the balance after it.
     */
    public CommandOutcome deposit(final MoneyCommand command)
    {
        return begin() ? treasury.move(command, BalanceReason.DEPOSIT) : outcome;
    }

    /**
     * @param command withdrawal in one step.
     * @return the outcome, with the balance after it.
     */
    public CommandOutcome withdraw(final MoneyCommand command)
    {
        return begin() ? treasury.move(command, BalanceReason.WITHDRAWAL) : outcome;
    }

    /**
     * @param command new order. A repeated command is a duplicate, and the outcome has the order as it is now.
     * @return the outcome.
     */
    public CommandOutcome placeOrder(final PlaceOrder command)
    {
        return begin() ? orders.place(command) : outcome;
    }

    /**
     * @param command order to cancel. If it is cancelled already, the command is a duplicate.
     * @return the outcome.
     */
    public CommandOutcome cancelOrder(final OrderReference command)
    {
        return begin() ? orders.cancel(command) : outcome;
    }

    /**
     * @param command to place a stop order that follows the price. A repeated command is a duplicate, and the outcome
     *                has the order as it is now.
     * @return the outcome.
     */
    public CommandOutcome placeTrailingStop(final PlaceTrailingStop command)
    {
        return begin() ? trailingStops.place(command) : outcome;
    }

    /**
     * @param command to place several orders that depend on each other, all or none. A repeated command is a duplicate,
     *                and the outcome has the orders as they are now.
     * @return the outcome.
     */
    public CommandOutcome placeOrderList(final PlaceOrderList command)
    {
        return begin() ? orderLists.place(command) : outcome;
    }

    /**
     * @param command list whose open orders to cancel. If it is cancelled already, the command is a duplicate.
     * @return the outcome.
     */
    public CommandOutcome cancelOrderList(final ListReference command)
    {
        return begin() ? orderLists.cancel(command) : outcome;
    }

    /**
     * @param command to cancel an order and place a new one. Either both happen or neither.
     * @return the outcome.
     */
    public CommandOutcome replaceOrder(final ReplaceOrder command)
    {
        return begin() ? orders.replace(command) : outcome;
    }

    /**
     * @param command to reduce an order's quantity. The order keeps its priority.
     * @return the outcome.
     */
    public CommandOutcome amendOrder(final AmendOrder command)
    {
        return begin() ? orders.amend(command) : outcome;
    }

    /**
     * @param command to change an order's price. The order keeps its id and queues behind all others at the new price.
     * @return the outcome.
     */
    public CommandOutcome moveOrder(final MoveOrder command)
    {
        return begin() ? orders.move(command) : outcome;
    }

    /**
     * @param command to cancel an account's orders.
     * @return the outcome, with the number of orders cancelled.
     */
    public CommandOutcome massCancel(final MassCancel command)
    {
        return begin() ? sweep.massCancel(command) : outcome;
    }

    /**
     * @param command to cancel an account's orders after a while, unless it comes again.
     * @return the outcome.
     */
    public CommandOutcome cancelAllAfter(final CancelAllAfter command)
    {
        return begin() ? sweep.cancelAllAfter(command) : outcome;
    }

    /**
     * Cancel all open orders of an account whose last trading session has closed.
     *
     * @param accountId any value.
     */
    public void cancelOnDisconnect(final long accountId)
    {
        final int accountIndex = state.ubs.accountIndex(accountId);
        if (UBSCore.NO_ACCOUNT != accountIndex)
        {
            sweep.cancelAll(accountIndex, 0, null, CloseReason.DISCONNECT);
        }
    }

    /**
     * @param command to change an account's status or fee group, or to cancel all of its orders.
     * @return the outcome, with the number of orders cancelled.
     */
    public CommandOutcome updateAccount(final AccountUpdate command)
    {
        return begin() ? administration.updateAccount(command) : outcome;
    }

    /**
     * @param instrumentId of an instrument.
     * @param status       new status, null for an unknown code.
     * @return the outcome, with the number of orders cancelled.
     */
    public CommandOutcome setInstrumentStatus(final int instrumentId, final InstrumentStatus status)
    {
        return begin() ? instruments.setStatus(instrumentId, status) : outcome;
    }

    /**
     * Halt every instrument in which orders can trade.
     *
     * @return the outcome, a duplicate when there is none.
     */
    public CommandOutcome haltTrading()
    {
        return begin() ? instruments.haltTrading() : outcome;
    }

    /**
     * @param feeGroupId   group, 0 for the instrument's own rates.
     * @param instrumentId instrument, 0 for all where the group has no other rates.
     * @param makerFeePpm  millionths, negative for a rebate.
     * @param takerFeePpm  millionths.
     * @return the outcome.
     */
    public CommandOutcome setFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        return begin() ? administration.setFees(feeGroupId, instrumentId, makerFeePpm, takerFeePpm) : outcome;
    }

    /**
     * Limit how many orders an account may place, by cluster time.
     *
     * @param accountId     whose limits; NULL_VALUE for all accounts that have none of their own.
     * @param perTenSeconds most new orders in ten seconds; 0 for any, -1 for the limit of all accounts.
     * @param perDay        most new orders in a day, likewise.
     * @return the outcome.
     */
    public CommandOutcome setOrderRates(final long accountId, final int perTenSeconds, final int perDay)
    {
        return begin() ? administration.setOrderRates(accountId, perTenSeconds, perDay) : outcome;
    }

    /**
     * @param command transfer from one account to another.
     * @return the outcome, with the payer's balance after it.
     */
    public CommandOutcome transfer(final MoneyCommand command)
    {
        return begin() ? treasury.move(command, BalanceReason.TRANSFER_OUT) : outcome;
    }

    /**
     * @param command first phase of a withdrawal: hold the amount.
     * @return the outcome, with the balance after it.
     */
    public CommandOutcome holdWithdrawal(final MoneyCommand command)
    {
        return begin() ? treasury.move(command, BalanceReason.WITHDRAWAL_HOLD) : outcome;
    }

    /**
     * @param command second phase of a withdrawal: settle or release the held amount.
     * @return the outcome, with the balance after it.
     */
    public CommandOutcome completeWithdrawal(final WithdrawalCompletion command)
    {
        return begin() ? treasury.complete(command) : outcome;
    }

    /**
     * @param command adjustment of a balance by an administrator.
     * @return the outcome, with the balance after it.
     */
    public CommandOutcome adjustBalance(final MoneyCommand command)
    {
        return begin() ? treasury.move(command, BalanceReason.ADJUSTMENT) : outcome;
    }

    /**
     * Look an order up. This emits no event.
     *
     * @param query order to find.
     * @return the outcome, with the order.
     */
    public CommandOutcome queryOrder(final OrderReference query)
    {
        return begin() ? orders.query(query) : outcome;
    }

    /**
     * Look up the orders of one command. This emits no event.
     *
     * @param accountId    owner.
     * @param firstOrderId the other orders have the ids that follow.
     * @param count        at most the orders of a list.
     * @return the outcome, with the orders that are still remembered.
     */
    public CommandOutcome queryOrders(final long accountId, final long firstOrderId, final int count)
    {
        return begin() ? orders.query(accountId, firstOrderId, count) : outcome;
    }

    /**
     * @param accountId  owner.
     * @param transferId of a hold that was applied.
     * @return WITHDRAWAL_HOLD while it is pending, then WITHDRAWAL_SETTLE or WITHDRAWAL_RELEASE.
     */
    public BalanceReason withdrawalState(final long accountId, final RequestId transferId)
    {
        return treasury.withdrawalState(accountId, transferId);
    }

    /**
     * The verdict on a rejected order is forgotten. From now on a copy of that order is rejected as stale.
     *
     * @param accountId     any value.
     * @param requestTimeNs of the order.
     */
    public void forgetRejectedOrder(final long accountId, final long requestTimeNs)
    {
        final Account account = state.ubs.account(accountId);
        if (null != account)
        {
            account.onOrderForgotten(requestTimeNs);
        }
    }

    /**
     * Compute the state hash and emit it as an event.
     *
     * @return the state hash, unsigned.
     */
    public long takeStateHash()
    {
        final long stateHash = stateHash();
        events.onStateHashTaken(stateHash);
        return stateHash;
    }

    /** @return hash of the state. This reads all of it and allocates. */
    public long stateHash()
    {
        visit(hasher.reset());
        return hasher.hash();
    }

    /**
     * Show the whole state, in the order that {@link StateVisitor} describes. This allocates.
     *
     * @param visitor that receives it.
     */
    public void visit(final StateVisitor visitor)
    {
        walk.show(visitor);
    }

    /** @return accounts and balances. Callers outside of the core must only read them. */
    public UBSCore balances()
    {
        return state.ubs;
    }

    /** @return assets and instruments. */
    public ReferenceData referenceData()
    {
        return state.referenceData;
    }

    /** For checks of invariants in tests. */
    ExchangeState state()
    {
        return state;
    }

    /** @return prefetcher for the next commands. */
    public Lookahead lookahead()
    {
        return lookahead;
    }

    /** @return bytes that the records of accounts, balances and orders take outside of the heap. */
    public long recordBytes()
    {
        return state.ubs.recordBytes() + state.memory.recordBytes() + state.orders.ended().recordBytes();
    }

    /** @return number of open orders. */
    public int openOrderCount()
    {
        return state.orders.openCount();
    }

    /** @return number of transfers that are remembered. */
    public int transferCount()
    {
        return state.transfers.size();
    }

    /** @return number of withdrawals that are held. */
    public int pendingWithdrawalCount()
    {
        return state.withdrawals.size();
    }

    /** @return name of the event chain; 0 before genesis. */
    public long chainId()
    {
        return state.chainId;
    }

    /** @return id of the next order. */
    public long nextOrderId()
    {
        return state.nextOrderId;
    }

    /** @return id of the next trade. */
    public long nextTradeId()
    {
        return state.nextTradeId;
    }

    /**
     * Begin to restore a snapshot. This state machine must be new.
     *
     * @return receiver of the snapshot's records.
     */
    public StateRestore restore()
    {
        return new StateRestore(state, this);
    }
}
