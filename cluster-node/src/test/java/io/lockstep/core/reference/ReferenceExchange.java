package io.lockstep.core.reference;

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
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;
import io.lockstep.sbe.order.OrderField;

import java.util.List;
import java.util.function.Supplier;

/**
 * The reference model: the exchange of docs/trading, written for clarity. It is slow, and keeps everything in lists and
 * maps.
 */
public final class ReferenceExchange
{
    final Limits limits;
    final ModelEvents events = new ModelEvents();
    final ModelLedger ledger;
    final ModelCatalog catalog;
    final ModelOrders orders;
    final ModelFees fees;
    final ModelMoney money;
    final ModelRates rates;
    final ModelOrderLimits counts;
    final ModelCountdowns countdowns;
    final ModelSite site = new ModelSite(this);
    final ModelClosure closure;
    final ModelApprovals approvals;
    final ModelKeys keys;
    private final IncomingOrders incoming;
    private final ModelOrderHandler desk;
    final ModelStates states;
    final ModelInstrumentUpdates instrumentUpdates;
    private final ModelTrailingStops trailingStops;
    private final ModelListHandler lists;
    private final ModelQuotes quotes;
    long chainId;
    private long nowNs;

    /** @param featureLevel 5 or higher. */
    public ReferenceExchange(final int featureLevel)
    {
        limits = new Limits(featureLevel);
        ledger = new ModelLedger(limits);
        orders = new ModelOrders(limits);
        closure = new ModelClosure(orders, site, events);
        catalog = new ModelCatalog(limits, ledger, closure, events);
        keys = new ModelKeys(limits, catalog, events);
        approvals = new ModelApprovals(limits, catalog, keys, events);
        fees = new ModelFees(limits, catalog, events);
        money = new ModelMoney(limits, catalog, ledger, approvals, events);
        closure.onRestore = money::onRestore;
        rates = new ModelRates(catalog, events);
        counts = new ModelOrderLimits(catalog, orders, events);
        final Settlement settlement = new Settlement(limits, ledger, orders, fees, rates, events);
        incoming = new IncomingOrders(catalog, new OrderChecks(limits, ledger, orders), closure, settlement, events);
        desk = new ModelOrderHandler(limits, catalog, ledger, orders, rates, counts, settlement, incoming);
        states = new ModelStates(featureLevel, catalog, orders, desk, settlement, incoming, events);
        instrumentUpdates = new ModelInstrumentUpdates(catalog, orders, settlement, events);
        trailingStops = new ModelTrailingStops(catalog, desk);
        lists = new ModelListHandler(catalog, orders, desk, rates, settlement, incoming, events);
        countdowns = new ModelCountdowns(catalog, desk);
        quotes = new ModelQuotes(this, settlement);
    }

    /**
     * @param timestampNs cluster time; one behind the last counts as the last.
     */
    public void advanceTime(final long timestampNs)
    {
        nowNs = Math.max(nowNs, timestampNs);
        rates.timeNs = nowNs;
        approvals.nowNs = nowNs;
        closure.lag.nowNs = nowNs;
        money.advanceTime(nowNs, timestampNs);
        orders.advanceTime(nowNs);
        desk.expire(nowNs);
        countdowns.end(nowNs);
    }

    /**
     * @return cluster time.
     */
    public long nowNs()
    {
        return nowNs;
    }

    /**
     * @return the events since the last call, a line each.
     */
    public List<String> takeEvents()
    {
        return events.take();
    }

    /** A reject emits one event, or none before genesis. */
    Answer answer(final Subject subject, final Supplier<Answer> command)
    {
        if (0 == chainId)
        {
            return Answer.refused(new Refused(RejectCode.NOT_INITIALISED, null));
        }
        try
        {
            return command.get();
        }
        catch (final Refused refused)
        {
            events.commandRejected(refused.code(), subject);
            return Answer.refused(refused);
        }
    }

    Answer administer(final Subject subject, final Supplier<Answer> command)
    {
        return administer(false, subject, command);
    }

    /** @param isOpenToGateways whether a gateway may send it after a restore. That is checked before all else. */
    Answer administer(final boolean isOpenToGateways, final Subject subject, final Supplier<Answer> command)
    {
        final boolean isBarred = !isOpenToGateways && closure.isGatewayBarred();
        return answer(isBarred ? Subject.nothing() : subject, () ->
        {
            Refused.when(isBarred, RejectCode.EXCHANGE_CLOSED);
            return command.get();
        });
    }

    Answer genesis(final long id)
    {
        if (0 != id && id == chainId)
        {
            return Answer.duplicate();
        }
        final RejectCode code = 0 != chainId ? RejectCode.ALREADY_EXISTS :
            0 == id ? RejectCode.INVALID_REFERENCE_DATA : RejectCode.NONE;
        if (RejectCode.NONE != code)
        {
            if (0 != chainId)
            {
                events.commandRejected(code, Subject.nothing());
            }
            return Answer.refused(new Refused(code, null));
        }
        chainId = id;
        catalog.accounts.put(limits.revenueAccountId, new ModelAccount(limits.revenueAccountId, 0));
        events.genesis(id);
        return Answer.done();
    }

    Answer createAsset(final Asset asset)
    {
        return administer(Subject.asset(asset.assetId()), () -> catalog.create(asset));
    }

    Answer createInstrument(final InstrumentDefinition definition)
    {
        return administer(Subject.instrument(definition.instrumentId()), () -> catalog.create(definition));
    }

    Answer placeOrder(final PlaceOrder command)
    {
        return answer(
            Subject.order(command.accountId, Quantities.NULL_VALUE, command.instrumentId, command.clientOrderId)
                .withTerms(terms(command, command.side)),
            () -> desk.place(command, nowNs));
    }

    Answer cancelOrder(final OrderReference command)
    {
        return answer(subject(command), () -> desk.cancel(command));
    }

    Answer placeTrailingStop(final PlaceTrailingStop command)
    {
        final PlaceOrder order = command.order;
        return answer(
            Subject.order(order.accountId, Quantities.NULL_VALUE, order.instrumentId, order.clientOrderId)
                .withTerms(terms(order, order.side)),
            () -> trailingStops.place(command, nowNs));
    }

    Answer placeOrderList(final PlaceOrderList command)
    {
        return answer(
            Subject.order(command.accountId, Quantities.NULL_VALUE, command.instrumentId, command.clientListId)
                .withTerms(terms(command.orders[0], command.orders[0].side)),
            () -> lists.place(command, nowNs));
    }

    Answer cancelOrderList(final ListReference command)
    {
        return answer(
            Subject.order(command.accountId, command.listId, command.instrumentId, command.clientListId),
            () -> lists.cancel(command));
    }

    private String terms(final PlaceOrder order, final Side side)
    {
        return limits.featureLevel >= 8 ? Subject.termsOf(order, side) : null;
    }

    private static Subject subject(final OrderReference command)
    {
        return Subject.order(command.accountId, command.orderId, command.instrumentId, command.clientOrderId);
    }

    Answer replaceOrder(final ReplaceOrder command)
    {
        final OrderReference target = command.target;
        return answer(
            Subject.order(target.accountId, target.orderId, target.instrumentId, command.replacement.clientOrderId)
                .withTerms(terms(command.replacement, desk.sideOfOpen(target))),
            () -> desk.replace(command, nowNs));
    }

    Answer amendOrder(final AmendOrder command)
    {
        return answer(subject(command.target), () -> desk.amend(command));
    }

    Answer moveOrder(final MoveOrder command)
    {
        return answer(subject(command.target), () -> desk.move(command, nowNs));
    }

    Answer replaceQuotes(final ReplaceQuotes command)
    {
        return answer(
            Subject.order(
                command.accountId, Quantities.NULL_VALUE, command.instrumentId, Subject.nothing().requestId()),
            () -> quotes.replace(command, nowNs));
    }

    Answer massCancel(final MassCancel command)
    {
        return answer(
            Subject.order(
                command.accountId, Quantities.NULL_VALUE, command.instrumentId, Subject.nothing().requestId()),
            () -> desk.massCancel(command));
    }

    Answer cancelAllAfter(final CancelAllAfter command)
    {
        return answer(
            Subject.order(
                command.accountId, Quantities.NULL_VALUE, command.instrumentId, Subject.nothing().requestId()),
            () -> countdowns.set(command, nowNs));
    }

    Answer cancelConnectionOrders(final Command.Connection command)
    {
        return answer(Subject.account(command.accountId()), () ->
        {
            final ModelAccount account = catalog.account(command.accountId());
            return Answer.cancelled(desk.cancelAll(
                order -> order.account == account && order.options.has(OrderField.CONNECTION_ID) &&
                command.connectionId() == order.options.get(OrderField.CONNECTION_ID), CloseReason.DISCONNECT));
        });
    }

    Answer closeSession(final long sessionId)
    {
        return Answer.cancelled(
            desk.cancelAll(order -> sessionId == order.options.get(OrderField.SESSION_ID), CloseReason.DISCONNECT));
    }

    Answer setMakerProtection(final Command.NewProtection command)
    {
        return answer(
            Subject.order(
                command.accountId(), Quantities.NULL_VALUE, command.instrumentId(), Subject.nothing().requestId()),
            () -> orders.protections.set(command, catalog));
    }

    Answer queryOrder(final OrderReference query)
    {
        return silently(() -> desk.query(query));
    }

    /** The reject of a query or a listen key emits no event. */
    private Answer silently(final Supplier<Answer> command)
    {
        try
        {
            Refused.when(0 == chainId, RejectCode.NOT_INITIALISED);
            return command.get();
        }
        catch (final Refused refused)
        {
            return Answer.refused(refused);
        }
    }

    Answer updateAccount(final AccountUpdate command)
    {
        final boolean isStop =
            !command.hasFeeGroup && (!command.hasStatus || AccountStatus.SUSPENDED == command.status);
        return administer(isStop, Subject.account(command.accountId), () -> states.update(command));
    }

    Answer updateInstrument(final InstrumentUpdate update)
    {
        return administer(Subject.instrument(update.instrumentId()), () -> instrumentUpdates.update(update));
    }

    private Answer move(final MoneyCommand command, final BalanceReason kind)
    {
        return answer(
            Subject.money(command.accountId, command.assetId, command.transferId),
            () -> money.move(command, kind, () -> approvals.check(command, kind)));
    }

    Answer deposit(final MoneyCommand command)
    {
        return move(command, BalanceReason.DEPOSIT);
    }

    Answer withdraw(final MoneyCommand command)
    {
        return move(command, BalanceReason.WITHDRAWAL);
    }

    Answer transfer(final MoneyCommand command)
    {
        return move(command, BalanceReason.TRANSFER_OUT);
    }

    Answer holdWithdrawal(final MoneyCommand command)
    {
        return move(command, BalanceReason.WITHDRAWAL_HOLD);
    }

    Answer adjustBalance(final MoneyCommand command)
    {
        return move(command, BalanceReason.ADJUSTMENT);
    }

    Answer completeWithdrawal(final WithdrawalCompletion command)
    {
        return answer(
            Subject.money(command.accountId, 0, command.transferId), () -> money.complete(command));
    }

    /** Only the fact that the event is emitted can be compared. */
    Answer takeStateHash()
    {
        events.stateHashTaken();
        return Answer.done();
    }

    Answer openExchange()
    {
        final Answer answer = administer(Subject.nothing(), closure::open);
        catalog.instruments.values().forEach(incoming::trigger);
        return answer;
    }

    Answer decideApproval(final Command.Decision decision)
    {
        return administer(
            !decision.isApproved(), approvals.subject(decision),
            () -> approvals.decide(decision, money, this::adjustApproved));
    }

    private Answer adjustApproved(final ModelApproval.Terms terms)
    {
        final MoneyCommand command = new MoneyCommand();
        command.accountId = terms.accountId();
        command.assetId = terms.assetId();
        command.amount = terms.amount();
        command.requestTimeNs = nowNs;
        command.transferId.set(terms.transferId());
        command.note.set(terms.note());
        return answer(
            Subject.money(command.accountId, command.assetId, command.transferId),
            () -> money.move(command, BalanceReason.ADJUSTMENT, () -> {}));
    }

    Answer putApiKey(final ApiKeyAction action, final ModelKey key)
    {
        return administer(
            ApiKeyAction.IMPORT == action, 0 == key.accountId ? Subject.nothing() : Subject.account(key.accountId),
            () -> keys.put(action, key, approvals, nowNs));
    }

    Answer revokeApiKey(final ModelKey.Digest digest)
    {
        return answer(Subject.nothing(), () -> keys.revoke(digest, approvals));
    }

    Answer changeListenKey(final ListenKeyAction action, final ModelKey key)
    {
        return silently(() -> keys.changeListenKey(action, key, nowNs, site.areKeysLocked));
    }
}
