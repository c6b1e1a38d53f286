package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.limit.OrderRateLimiter;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.sbe.order.OrderField;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Validates and applies the commands that place, replace, move, amend, cancel and query orders. Checks run in the order
 * of docs/api/rejects.md, and the first failure is the reject code. An accepted order goes to the
 * {@link MatchingEngine}.
 */
final class OrderCommandHandler
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final MatchingEngine engine;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;
    private final OrderRules rules;
    private final OrderDraft draft = new OrderDraft();
    private final ChainPlanner chains = new ChainPlanner();
    private final BalanceLeg leg = new BalanceLeg();
    private final OrderReference renamed = new OrderReference();
    private final RequestId oldId = new RequestId();
    private final Order order;
    private final Order target;

    OrderCommandHandler(
        final ExchangeState state,
        final MatchingEngine engine,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.engine = engine;
        this.events = events;
        this.outcome = outcome;
        ubs = state.ubs;
        rules = new OrderRules(state);
        order = state.memory.newView();
        target = state.memory.newView();
    }

    CommandOutcome place(final PlaceOrder command)
    {
        RejectCode code = checkRequest(command, draft);
        if (RejectCode.NONE != code)
        {
            return reject(code, NULL_VALUE, command);
        }
        draft.fingerprint = OrderFingerprint.of(command, NULL_VALUE);
        final Order known = findKnown(command, draft);
        if (null != known && !(command.mayReuseId && isIdFree(known, command)))
        {
            return answerResend(known, NULL_VALUE, command);
        }
        code = checkOwner(command, draft);
        if (RejectCode.NONE != code)
        {
            return reject(code, NULL_VALUE, command);
        }
        if (!state.orders.hasRoom() || !ubs.hasRoomFor(1))
        {
            return reject(RejectCode.BUSY, NULL_VALUE, command);
        }
        draft.instrument = state.referenceData.instrument(command.instrumentId);
        if (null == draft.instrument)
        {
            return reject(RejectCode.UNKNOWN_INSTRUMENT, NULL_VALUE, command);
        }
        code = rules.check(command, draft, null);
        code = RejectCode.NONE == code ? checkCounts(command, draft) : code;
        code = RejectCode.NONE == code ? checkProtection() : code;
        if (RejectCode.NONE != code)
        {
            return reject(code, NULL_VALUE, command);
        }

        // This duplicates accept() on purpose. Below 325 bytes of bytecode, C2 inlines this method and runs out of its
        // inlining budget, and an order then takes 4 % more instructions.
        final int payAssetId = draft.instrument.payAssetId(draft.side);
        draft.receiveHandle = ubs.openBalance(draft.accountIndex, draft.instrument.receiveAssetId(draft.side));
        ubs.hold(draft.payHandle, draft.holdAmount, leg);
        create(command, draft, order);
        events.onOrderAccepted(order, ubs.accountAt(draft.accountIndex).nextAccountSeq(), payAssetId, leg);
        execute();
        return outcome;
    }

    private void accept(final PlaceOrder command)
    {
        final int payAssetId = draft.instrument.payAssetId(draft.side);
        draft.receiveHandle = ubs.openBalance(draft.accountIndex, draft.instrument.receiveAssetId(draft.side));
        ubs.hold(draft.payHandle, draft.holdAmount, leg);
        create(command, draft, order);
        events.onOrderAccepted(order, ubs.accountAt(draft.accountIndex).nextAccountSeq(), payAssetId, leg);
    }

    private RejectCode checkProtection()
    {
        return OrderType.LIMIT_MAKER == draft.orderType ? state.protections.check(draft) : RejectCode.NONE;
    }

    /** Runs the checks that precede the look-up of the client order id. */
    RejectCode checkRequest(final PlaceOrder command, final OrderDraft draft)
    {
        if (!command.clientOrderId.isValid())
        {
            return RejectCode.INVALID_REQUEST_ID;
        }
        if (null == command.side || null == command.orderType || null == command.timeInForce ||
            null == command.selfTradePrevention || null == command.pegPriceType())
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        draft.accountIndex = ubs.accountIndex(command.accountId);
        return UBSCore.NO_ACCOUNT == draft.accountIndex || state.revenue == draft.accountIndex ?
            RejectCode.UNKNOWN_ACCOUNT : RejectCode.NONE;
    }

    /** Returns the account's order that already has this client order id, or null. */
    Order findKnown(final PlaceOrder command, final OrderDraft draft)
    {
        final Account account = ubs.accountAt(draft.accountIndex);
        draft.isGreatestId = account.isGreatestId(command.clientOrderId);
        final Order known = draft.isGreatestId ? null : state.orders.find(account, command.clientOrderId);
        return null != known && command.isIdFreedByClose && known.isClosed() ? null : known;
    }

    /**
     * Whether a command is a resend of the one that placed a known order. Always false under Binance's rule for reusing
     * client order ids, which rejects every command that has an open order's id.
     */
    static boolean isRepeat(final Order known, final PlaceOrder command, final OrderDraft draft)
    {
        return known.fingerprint() == draft.fingerprint && !command.isIdFreedByClose;
    }

    /**
     * Whether a known order's client order id can be reused: its owner cancelled it, and the command is newer than the
     * order. A filled or expired order keeps its id, because the command may be a resend after a lost reply.
     */
    static boolean isIdFree(final Order known, final PlaceOrder command)
    {
        return known.closeReason().isCancelByOwner() && command.requestTimeNs > known.requestTimeNs();
    }

    /** Answers a resent command with the existing order. Rejects a different command that uses the same id. */
    private CommandOutcome answerResend(final Order known, final long targetOrderId, final PlaceOrder command)
    {
        if (!isRepeat(known, command, draft))
        {
            return reject(RejectCode.DUPLICATE_CLIENT_ORDER_ID, targetOrderId, command);
        }
        return outcome.duplicate().withOrderState(known);
    }

    RejectCode checkOwner(final PlaceOrder command, final OrderDraft draft)
    {
        return checkOwner(command, draft, 1);
    }

    /** Checks the account of an order that is one of {@code orderCount} orders placed together. */
    RejectCode checkOwner(final PlaceOrder command, final OrderDraft draft, final int orderCount)
    {
        final Account account = ubs.accountAt(draft.accountIndex);
        // If the request time is not later than that of an evicted order, this command may be a resend of that order.
        // The resend can no longer be recognised, so the command is rejected as stale.
        if (command.requestTimeNs <= account.forgottenRequestTimeNs() || isAhead(command.requestTimeNs))
        {
            return RejectCode.STALE_REQUEST;
        }
        assert draft.isGreatestId == account.isGreatestId(command.clientOrderId) : "the id was looked up first";
        if (!command.isIdFreedByClose && state.orders.mayHaveTradedId(draft.isGreatestId) &&
            state.orders.hasTradedId(account, command.clientOrderId, command.mayReuseId))
        {
            return RejectCode.DUPLICATE_CLIENT_ORDER_ID;
        }
        final RejectCode ofExchange = state.checkTrading();
        if (RejectCode.NONE != ofExchange)
        {
            return ofExchange;
        }
        if (!account.isActive())
        {
            return RejectCode.ACCOUNT_NOT_ACTIVE;
        }
        draft.side = command.side;
        draft.orderType = command.orderType;
        draft.timeInForce = command.timeInForce;
        draft.selfTradePrevention = command.selfTradePrevention;
        return state.orderRates.isOn() ? checkRate(account, orderCount) : RejectCode.NONE;
    }

    /** Checks the order rate limits. A reject reports the exceeded limit in the outcome. */
    RejectCode checkRate(final Account account, final int count)
    {
        final RejectCode code = state.orderRates.check(account, state.nowNs, count);
        if (RejectCode.NONE != code)
        {
            outcome.withExceededLimit(state.orderRates.limit(
                account,
                RejectCode.TOO_MANY_ORDERS_IN_A_DAY == code ? OrderRateLimiter.DAY : OrderRateLimiter.TEN_SECONDS));
        }
        return code;
    }

    /** Checks the limits on open orders. A reject reports the exceeded limit in the outcome. */
    RejectCode checkCounts(final PlaceOrder command, final OrderDraft draft)
    {
        return state.orderCounts.isOn() ?
            withExceededLimit(state.orderCounts.check(ubs.accountAt(draft.accountIndex), command)) : RejectCode.NONE;
    }

    RejectCode withExceededLimit(final RejectCode code)
    {
        if (RejectCode.NONE != code)
        {
            outcome.withExceededLimit(state.orderCounts.exceededLimit());
        }
        return code;
    }

    boolean isAhead(final long requestTimeNs)
    {
        return requestTimeNs > state.nowNs + ExchangeLimits.MAX_REQUEST_TIME_AHEAD_NS;
    }

    /** Creates the record of a validated order. */
    void create(final PlaceOrder command, final OrderDraft draft, final Order view)
    {
        draft.orderId = state.nextOrderId++;
        draft.clientOrderId.set(command.clientOrderId);
        draft.expireTimeNs = command.expireTimeNs;
        draft.requestTimeNs = command.requestTimeNs;
        draft.createTimeNs = state.nowNs;
        draft.options = null == command.options ? null : state.sessions.bind(command.options, draft.accountIndex);
        state.orders.create(draft, view);
        if (null != command.options)
        {
            events.onOrderOptionsSet(view);
        }
        if (state.orderRates.isOn())
        {
            state.orderRates.add(ubs.accountAt(draft.accountIndex), state.nowNs);
        }
    }

    /** Matches the new order, or parks it until its stop price. Stops that its trades trigger are matched next. */
    private void execute()
    {
        if (order.isWaiting())
        {
            engine.addWaiting(order);
        }
        else if (rules.isUnfillable())
        {
            engine.end(order, OrderStatus.EXPIRED, CloseReason.FOK_NOT_FILLABLE);
        }
        else
        {
            arrive(order, draft.instrument, draft.limitTicks);
        }
    }

    /** Matches an order that is not in a book. During PRE_OPEN the order rests without matching. */
    private void arrive(final Order arriving, final Instrument instrument, final long limitTicks)
    {
        if (InstrumentStatus.PRE_OPEN == instrument.status())
        {
            engine.rest(arriving);
        }
        else
        {
            engine.execute(arriving, limitTicks);
            engine.triggerReached(instrument);
        }
    }

    /** Cancels an order and places a new one. The new order may use the old one's hold. */
    CommandOutcome replace(final ReplaceOrder command)
    {
        final PlaceOrder replacement = command.replacement;
        final boolean hasTarget = findOpen(command.target);
        // Without an open target the command never reaches matching, so the side is irrelevant.
        replacement.side = hasTarget ? target.side() : Side.BUY;
        RejectCode code = checkRequest(replacement, draft);
        // The reject must not report that placeholder.
        replacement.side = hasTarget ? replacement.side : null;
        if (RejectCode.NONE != code)
        {
            return reject(code, command.target.orderId, replacement);
        }
        final Order known = findKnown(replacement, draft);
        draft.fingerprint = OrderFingerprint.of(command, known, state.featureLevel);
        if (null != known && !(replacement.isIdFreedByClose && hasTarget && known.orderId() == target.orderId()))
        {
            return answerResend(known, command.target.orderId, replacement);
        }
        if (replacement.continuesChain() && hasTarget && ChainPlanner.isFilled(replacement.quantity, target))
        {
            return cancelRest(command);
        }
        code = checkOwner(replacement, draft);
        if (RejectCode.NONE != code)
        {
            return reject(code, command.target.orderId, replacement);
        }
        if (!hasTarget)
        {
            return reject(whyNotOpen(command.target), command.target.orderId, replacement);
        }

        final PlaceOrder placed = replacement.continuesChain() ? chains.rest() : replacement;
        draft.instrument = target.instrument();
        code = checkReplaceable(replacement);
        code = RejectCode.NONE == code ? rules.check(placed, draft, target) : code;
        code = RejectCode.NONE == code ? checkProtection() : code;
        code = RejectCode.NONE == code ? requestCancel(target, command.target.cancelId) : code;
        if (RejectCode.NONE != code)
        {
            return reject(code, command.target.orderId, replacement);
        }

        replaceTarget(placed);
        execute();
        return outcome;
    }

    /**
     * Cancels the rest of a chain that has filled its new total. Like any cancel, it ignores a closure of the exchange
     * and the order rate limits.
     */
    private CommandOutcome cancelRest(final ReplaceOrder command)
    {
        // A late copy must not cancel a newer order that has reused the client order id.
        if (NULL_VALUE == command.target.orderId &&
            command.replacement.requestTimeNs <= target.owner().forgottenRequestTimeNs())
        {
            return reject(RejectCode.STALE_REQUEST, NULL_VALUE, command.replacement);
        }
        events.onCancelRequested(target, command.replacement.clientOrderId);
        engine.cancel(target, OrderStatus.CANCELED, CloseReason.REDUCED_TO_FILLED);
        return outcome;
    }

    private RejectCode checkReplaceable(final PlaceOrder replacement)
    {
        if (target.isWaiting() || engine.isLinked(target) || !isReplacement(replacement.orderType))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        if (ChainPlanner.hasMissedFill(replacement.options, target) && Feature.GUARDED_CHAINS.isOn(state.featureLevel))
        {
            return RejectCode.FILLED_QUANTITY_CHANGED;
        }
        return replacement.continuesChain() ? chains.plan(replacement, target) : RejectCode.NONE;
    }

    private void replaceTarget(final PlaceOrder replacement)
    {
        if (!OrderFieldValidator.fitsReplacedEvent(replacement))
        {
            engine.cancel(target, OrderStatus.CANCELED, CloseReason.REPLACED);
            rememberChainRole(replacement);
            accept(replacement);
            return;
        }
        engine.takeOut(target);
        draft.receiveHandle = target.receiveHandle();
        ubs.rehold(target.payHandle(), target.heldAmount(), draft.holdAmount, leg);
        create(replacement, draft, order);
        engine.remember(target, OrderStatus.CANCELED, CloseReason.REPLACED);
        rememberChainRole(replacement);
        events.onOrderReplaced(
            order, target, ubs.accountAt(draft.accountIndex).nextAccountSeq(), ubs.assetId(draft.payHandle), leg);
        state.orders.discard(target);
    }

    /** The target is the latest closed order, because an order with open linked orders cannot be replaced. */
    private void rememberChainRole(final PlaceOrder replacement)
    {
        if (Feature.KNOWN_CHAIN_ROLES.isOn(state.featureLevel))
        {
            final Order replaced = state.orders.closed().latest();
            assert CloseReason.REPLACED == replaced.closeReason();
            if (null != replacement.options && replaced.orderId() == replacement.options.get(OrderField.CHAIN_ORDER_ID))
            {
                final int placeInList = replaced.placeInList();
                replaced.onClosed(replaced.status(), CloseReason.REPLACED, ChainRole.FIRST, replaced.closedIdKey());
                replaced.placeInList(placeInList);
            }
        }
    }

    private static boolean isReplacement(final OrderType orderType)
    {
        return OrderType.LIMIT == orderType || OrderType.LIMIT_MAKER == orderType;
    }

    /** Changes an order's price. The order keeps its id and loses its time priority. */
    CommandOutcome move(final MoveOrder command)
    {
        if (!findOpen(command.target))
        {
            return reject(whyNotOpen(command.target), command.target);
        }
        if (target.isWaiting() || engine.isLinked(target))
        {
            return reject(RejectCode.INVALID_COMBINATION, command.target);
        }
        final Instrument instrument = target.instrument();
        if (command.price == instrument.price(target.priceTicks()))
        {
            if (!isAhead(command.requestTimeNs))
            {
                target.requestTimeNs(Math.max(target.requestTimeNs(), command.requestTimeNs));
            }
            return outcome.duplicate().withOrderState(target);
        }
        final long priceTicks = instrument.ticks(command.price);
        final long addedAmount = Side.SELL == target.side() ? 0 : OrderRules.heldFor(
            instrument, Side.BUY, target.leavesLots(), priceTicks) - target.heldAmount();
        final RejectCode code = checkMove(command, instrument, priceTicks, addedAmount);
        if (RejectCode.NONE != code)
        {
            return reject(code, command.target);
        }

        engine.takeOut(target);
        if (0 == addedAmount)
        {
            leg.clear();
        }
        else
        {
            ubs.rehold(target.payHandle(), target.heldAmount(), target.heldAmount() + addedAmount, leg);
        }
        target.onMove(priceTicks, addedAmount, command.requestTimeNs);
        events.onOrderMoved(
            target, target.owner().nextAccountSeq(), instrument.payAssetId(target.side()), addedAmount, leg);
        rejoin(instrument, priceTicks);
        return outcome;
    }

    /**
     * Most moved orders do not cross the book, so they skip the call of {@link MatchingEngine#execute}. If a stop is
     * due, the order takes the full path, which triggers that stop.
     */
    private void rejoin(final Instrument instrument, final long priceTicks)
    {
        if (state.books.opposite(target).isReachedBy(priceTicks) || instrument.isStopReached())
        {
            arrive(target, instrument, priceTicks);
        }
        else
        {
            engine.rest(target);
        }
    }

    private RejectCode checkMove(
        final MoveOrder command, final Instrument instrument, final long priceTicks, final long addedAmount)
    {
        // Of several moves, the one with the latest request time (by the client's clock) wins. An older request that
        // arrives late must not undo a newer move.
        if (command.requestTimeNs <= target.requestTimeNs() || isAhead(command.requestTimeNs))
        {
            return RejectCode.STALE_REQUEST;
        }
        final RejectCode ofExchange = state.checkTrading();
        if (RejectCode.NONE != ofExchange)
        {
            return ofExchange;
        }
        if (!target.owner().isActive())
        {
            return RejectCode.ACCOUNT_NOT_ACTIVE;
        }
        final boolean isMaker = target.isMakerOnly();
        final InstrumentStatus status = instrument.status();
        if (InstrumentStatus.TRADING != status &&
            (isMaker ? InstrumentStatus.POST_ONLY : InstrumentStatus.PRE_OPEN) != status)
        {
            return RejectCode.INSTRUMENT_NOT_TRADING;
        }
        RejectCode code = OrderRules.checkLimitPrice(command.price, priceTicks, instrument);
        if (RejectCode.NONE != code)
        {
            return code;
        }
        code = OrderRules.checkNotional(Quantities.multiply(
            priceTicks, target.quantityLots(), instrument.quotePerTickLot()), instrument.definition());
        if (RejectCode.NONE != code)
        {
            return code;
        }
        if (isMaker && state.books.opposite(target).isReachedBy(priceTicks))
        {
            return RejectCode.WOULD_TAKE_LIQUIDITY;
        }
        return 0 != addedAmount && ubs.available(target.payHandle()) < addedAmount ?
            RejectCode.INSUFFICIENT_BALANCE : RejectCode.NONE;
    }

    /** Reduces an order, which keeps its time priority and may get a new client order id. */
    CommandOutcome amend(final AmendOrder command)
    {
        if (!findOpen(command.target))
        {
            final RejectCode code = whyNotOpen(command.target);
            return RejectCode.UNKNOWN_ORDER == code && isRenamed(command) ?
                outcome.duplicate().withOrderState(target) : reject(code, command.target);
        }
        final boolean isNewId =
            !command.newClientOrderId.isEmpty() && !command.newClientOrderId.isSame(target.clientOrderId());
        RejectCode code = checkAmend(command.quantity);
        if (RejectCode.NONE == code && isNewId)
        {
            code = checkNewId(command);
        }
        if (RejectCode.NONE != code)
        {
            return reject(code, command.target);
        }
        final long reducedLots = target.quantityLots() - target.instrument().lots(command.quantity);
        if (0 == reducedLots)
        {
            return outcome.duplicate().withOrderState(target);
        }
        final int maxAmendments = state.orderCounts.limits(target.instrumentId()).maxAmendments();
        if (0 != maxAmendments)
        {
            if (target.amendmentCount() >= maxAmendments)
            {
                outcome.withExceededLimit(maxAmendments);
                return reject(RejectCode.TOO_MANY_AMENDMENTS, command.target);
            }
            state.memory.addToCounters(target, 0, 1);
        }

        // Amend the OCO partner first, so that the command's last report is for the order that the command names.
        final long partnerId = target.isInList() ? state.lists.partnerOf(target.orderId()) : 0;
        if (0 != partnerId && Order.NONE != state.orders.open(partnerId))
        {
            engine.amend(order.at(state.orders.open(partnerId)), reducedLots);
        }
        if (isNewId)
        {
            rename(command.newClientOrderId, command.requestTimeNs);
        }
        engine.amend(target, reducedLots);
        return outcome;
    }

    /** Detects a resend of an applied rename: the command names the old id, and the order already has the new one. */
    private boolean isRenamed(final AmendOrder command)
    {
        if (command.newClientOrderId.isEmpty() || NULL_VALUE != command.target.orderId)
        {
            return false;
        }
        renamed.accountId = command.target.accountId;
        renamed.instrumentId = command.target.instrumentId;
        renamed.orderId = NULL_VALUE;
        renamed.clientOrderId.set(command.newClientOrderId);
        return findOpen(renamed) && (!target.isWaiting() || isAmendable()) &&
            command.quantity == target.instrument().quantity(target.quantityLots());
    }

    private RejectCode checkNewId(final AmendOrder command)
    {
        if (!command.newClientOrderId.isValid())
        {
            return RejectCode.INVALID_REQUEST_ID;
        }
        final Order known = state.orders.find(target.owner(), command.newClientOrderId);
        if (null != known && !(command.isIdFreedByClose ? known.isClosed() : known.closeReason().isCancelByOwner()))
        {
            return RejectCode.DUPLICATE_CLIENT_ORDER_ID;
        }
        return command.quantity == target.instrument().quantity(target.quantityLots()) ?
            RejectCode.AMEND_NOT_SMALLER : RejectCode.NONE;
    }

    private void rename(final RequestId newId, final long requestTimeNs)
    {
        // The old id no longer finds the order, so a late resend of the original placement must be rejected as stale.
        target.owner().onOrderForgotten(target.requestTimeNs());
        if (Feature.LATE_CHANGES.isOn(state.featureLevel) && !isAhead(requestTimeNs))
        {
            // Advance the order's request time, because an earlier request that names the new id meant another order.
            // Stay 1 ns short, so that a move with the same request time still applies.
            target.requestTimeNs(Math.max(target.requestTimeNs() + 1, requestTimeNs) - 1);
        }
        oldId.set(target.clientOrderId());
        state.orders.rename(target, newId);
        events.onOrderRenamed(target, oldId);
    }

    private boolean isAmendable()
    {
        if (!Feature.CONTINGENT_AMENDMENTS.isOn(state.featureLevel))
        {
            return !target.isWaiting() && !engine.isLinked(target);
        }
        return !target.isByQuote() && !(target.isPending() &&
            state.lists.contingencyType(state.lists.listOf(target.orderId())).isSizedByProceeds());
    }

    private RejectCode checkAmend(final long quantity)
    {
        final Instrument instrument = target.instrument();
        if (InstrumentStatus.HALT == instrument.status())
        {
            return RejectCode.INSTRUMENT_NOT_TRADING;
        }
        if (!isAmendable())
        {
            return RejectCode.INVALID_COMBINATION;
        }
        if (quantity <= 0)
        {
            return RejectCode.INVALID_QUANTITY;
        }
        final long lots = instrument.lots(quantity);
        if (instrument.quantity(lots) != quantity)
        {
            return RejectCode.QUANTITY_NOT_ON_LOT;
        }
        return lots > target.quantityLots() || lots <= target.cumLots() ?
            RejectCode.AMEND_NOT_SMALLER : RejectCode.NONE;
    }

    CommandOutcome cancel(final OrderReference command)
    {
        if (findOpen(command))
        {
            if (RejectCode.NONE != requestCancel(target, command.cancelId))
            {
                return reject(RejectCode.INVALID_REQUEST_ID, command);
            }
            engine.cancel(target, OrderStatus.CANCELED, CloseReason.USER_REQUEST);
            return outcome;
        }
        final RejectCode code = whyNotOpen(command);
        return RejectCode.ORDER_ALREADY_CLOSED == code && OrderStatus.CANCELED == outcome.orderState().status() ?
            outcome.duplicate() : reject(code, command);
    }

    /** Validates and records the id of a cancel, if it has one. This must be the command's last check. */
    RejectCode requestCancel(final Order cancelled, final RequestId cancelId)
    {
        if (null == cancelId)
        {
            return RejectCode.NONE;
        }
        if (!cancelId.isValid())
        {
            return RejectCode.INVALID_REQUEST_ID;
        }
        events.onCancelRequested(cancelled, cancelId);
        return RejectCode.NONE;
    }

    CommandOutcome query(final OrderReference query)
    {
        final RejectCode code = find(query);
        return RejectCode.NONE == code ? outcome : outcome.reject(code);
    }

    /** Adds orders with consecutive ids to the outcome, skipping evicted ones. */
    CommandOutcome query(final long accountId, final long firstOrderId, final int count)
    {
        final int accountIndex = ubs.accountIndex(accountId);
        for (int i = 0; i < count && UBSCore.NO_ACCOUNT != accountIndex; i++)
        {
            final Order found = state.orders.find(accountIndex, firstOrderId + i);
            if (null != found)
            {
                outcome.addOrderState(found);
            }
        }
        return outcome;
    }

    /** Sets {@link #target} to the open order that a command names. Returns false when there is none. */
    private boolean findOpen(final OrderReference named)
    {
        final int open = NULL_VALUE != named.orderId ? state.orders.open(named.orderId) : openByClientId(named);
        return Order.NONE != open && target.at(open).instrumentId() == named.instrumentId &&
            target.accountId() == named.accountId;
    }

    private int openByClientId(final OrderReference named)
    {
        final Account account = ubs.account(named.accountId);
        return null == account ? Order.NONE : state.orders.open(account, named.clientOrderId);
    }

    /** Explains why {@link #findOpen} found nothing. A closed order is added to the outcome. */
    private RejectCode whyNotOpen(final OrderReference named)
    {
        final RejectCode code = find(named);
        return RejectCode.NONE == code ? RejectCode.ORDER_ALREADY_CLOSED : code;
    }

    /** Adds an open or closed order to the outcome. Returns NONE, or the reason why none was found. */
    RejectCode find(final OrderReference named)
    {
        final boolean isById = NULL_VALUE != named.orderId;
        if (!isById && !named.clientOrderId.isValid())
        {
            return RejectCode.INVALID_REQUEST_ID;
        }
        final int accountIndex = ubs.accountIndex(named.accountId);
        if (UBSCore.NO_ACCOUNT == accountIndex)
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        if (null == state.referenceData.instrument(named.instrumentId))
        {
            return RejectCode.UNKNOWN_INSTRUMENT;
        }
        final Order found = isById ? state.orders.find(accountIndex, named.orderId) :
            state.orders.find(ubs.accountAt(accountIndex), named.clientOrderId);
        if (null == found || found.instrumentId() != named.instrumentId)
        {
            return RejectCode.UNKNOWN_ORDER;
        }
        outcome.withOrderState(found);
        return RejectCode.NONE;
    }

    private CommandOutcome reject(final RejectCode code, final long orderId, final PlaceOrder command)
    {
        reportReject(code, orderId, command.clientOrderId, command);
        return outcome.reject(code);
    }

    /** Emits the reject of a command that was to place this order. */
    void reportReject(final RejectCode code, final long orderId, final RequestId requestId, final PlaceOrder terms)
    {
        if (Feature.REJECTED_TERMS.isOn(state.featureLevel))
        {
            events.onCommandRejected(code, orderId, requestId, terms);
        }
        else
        {
            events.onCommandRejected(code, terms.accountId, orderId, terms.instrumentId, 0, requestId);
        }
    }

    private CommandOutcome reject(final RejectCode code, final OrderReference named)
    {
        events.onCommandRejected(code, named.accountId, named.orderId, named.instrumentId, 0, named.clientOrderId);
        return outcome.reject(code);
    }
}
