package io.lockstep.core.reference;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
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
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RequestId;
import io.lockstep.sbe.client.CancelConnectionOrdersEncoder;
import io.lockstep.sbe.client.CreateAccountEncoder;
import io.lockstep.sbe.client.HaltTradingEncoder;
import io.lockstep.sbe.client.ResumeTradingEncoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.client.SetFillLimitEncoder;
import io.lockstep.sbe.client.SetLimitEncoder;
import io.lockstep.sbe.client.SetMakerProtectionEncoder;
import io.lockstep.sbe.client.SetOrderLimitsEncoder;
import io.lockstep.sbe.client.SetOrderRatesEncoder;
import io.lockstep.sbe.client.SetReferencePriceEncoder;
import io.lockstep.sbe.client.StateHashRequestEncoder;
import io.lockstep.service.CommandWire;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

import static io.lockstep.core.reference.CommandForm.form;
import static io.lockstep.core.reference.CommandForm.pause;
import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static java.lang.Integer.parseInt;

/**
 * A command with its cluster time. It is never modified, so it can be applied to many targets.
 *
 * @param content the command's fields, in the class that belongs to its kind.
 */
public record Command(long timestampNs, Kind kind, Object content, Sender sender)
{
    /** One row for each command. Those without an encoder need a sender, so only the oracle applies them. */
    public enum Kind
    {
        GENESIS(form(Long.class)
            .print((chainId) -> "genesis " + chainId).encode(CommandWire::genesis)
            .coreText((target, chainId) -> CoreTarget.text(target.machine.genesis(chainId, target.featureLevel)))
            .model(ReferenceExchange::genesis)),
        ASSET(form(Asset.class)
            .encode(CommandWire::createAsset)
            .core(ExchangeStateMachine::createAsset).model(ReferenceExchange::createAsset)),
        INSTRUMENT(form(InstrumentDefinition.class)
            .encode(CommandWire::createInstrument)
            .core(ExchangeStateMachine::createInstrument).model(ReferenceExchange::createInstrument)),
        ACCOUNT(form(NewAccount.class)
            .encode((wire, c) -> wire.end(
                wire.begin(new CreateAccountEncoder()).accountId(c.accountId).feeGroupId(c.feeGroupId)))
            .core((core, c) -> core.createAccount(c.accountId, c.feeGroupId))
            .model((model, c) -> model.answer(Subject.account(c.accountId),
                () -> model.catalog.createAccount(c.accountId, c.feeGroupId)))),
        PLACE(form(PlaceOrder.class)
            .print(CommandText::placeOrder).encode(CommandWire::placeOrder)
            .core(ExchangeStateMachine::placeOrder).model(ReferenceExchange::placeOrder)),
        CANCEL(form(OrderReference.class)
            .print(CommandText::cancelOrder).encode(CommandWire::cancelOrder)
            .core(ExchangeStateMachine::cancelOrder).model(ReferenceExchange::cancelOrder)),
        REPLACE(form(ReplaceOrder.class)
            .print(CommandText::replaceOrder).encode(CommandWire::replaceOrder)
            .core(ExchangeStateMachine::replaceOrder).model(ReferenceExchange::replaceOrder)),
        AMEND(form(AmendOrder.class)
            .print(CommandText::amendOrder).encode(CommandWire::amendOrder)
            .core(ExchangeStateMachine::amendOrder).model(ReferenceExchange::amendOrder)),
        MOVE(form(MoveOrder.class)
            .print(CommandText::moveOrder).encode(CommandWire::moveOrder)
            .core(ExchangeStateMachine::moveOrder).model(ReferenceExchange::moveOrder)),
        MASS_CANCEL(form(MassCancel.class)
            .print(CommandText::massCancel).encode(CommandWire::massCancel)
            .core(ExchangeStateMachine::massCancel).model(ReferenceExchange::massCancel)),
        QUERY(form(OrderReference.class)
            .print(CommandText::queryOrder).encode(CommandWire::queryOrder)
            .core(ExchangeStateMachine::queryOrder).model(ReferenceExchange::queryOrder)),
        UPDATE_ACCOUNT(form(AccountUpdate.class)
            .print(CommandText::updateAccount).encode(CommandWire::updateAccount)
            .core(ExchangeStateMachine::updateAccount).model(ReferenceExchange::updateAccount)),
        INSTRUMENT_STATUS(form(NewStatus.class)
            .parse("status", (words) -> new NewStatus(
                parseInt(words[1]), "?".equals(words[2]) ? null : InstrumentStatus.valueOf(words[2])))
            .print((c) -> "status " + c.instrumentId + " " + c.status)
            .encode((wire, c) -> wire.setInstrumentStatus(c.instrumentId, c.status))
            .core((core, c) -> core.setInstrumentStatus(c.instrumentId, c.status))
            .model((model, c) -> model.administer(InstrumentStatus.HALT == c.status,
                Subject.instrument(c.instrumentId), () -> model.states.set(c.instrumentId, c.status)))),
        HALT(form(Object.class)
            .word("halt").encode((wire, none) -> wire.blank(new HaltTradingEncoder()))
            .core((core, none) -> core.haltTrading())
            .model((model, none) -> model.answer(Subject.nothing(), model.states::halt))),
        FEES(form(NewFees.class)
            .parse("fees", (words) -> new NewFees(parseInt(words[1]), "-".equals(words[3]) ? 0 : parseInt(words[3]),
                parseInt(words[4]), parseInt(words[5])))
            .print((c) -> "fees " + c.feeGroupId + " in " + c.instrumentId + " " + c.makerFeePpm + " " + c.takerFeePpm)
            .encode((wire, c) -> wire.end(wire.begin(new SetFeesEncoder()).feeGroupId(c.feeGroupId)
                .instrumentId(0 == c.instrumentId ? SetFeesEncoder.instrumentIdNullValue() : c.instrumentId)
                .makerFeePpm(c.makerFeePpm).takerFeePpm(c.takerFeePpm)))
            .core((core, c) -> core.setFees(c.feeGroupId, c.instrumentId, c.makerFeePpm, c.takerFeePpm))
            .model((model, c) -> model.administer(Subject.instrument(c.instrumentId),
                () -> model.fees.set(c.feeGroupId, c.instrumentId, c.makerFeePpm, c.takerFeePpm)))),
        ORDER_RATES(form(NewRates.class)
            .parse("order-rates", (words) -> new NewRates(
                "*".equals(words[1]) ? NULL_VALUE : Long.parseLong(words[1]), parseInt(words[2]), parseInt(words[3])))
            .print((c) ->
                "order-rates " + (NULL_VALUE == c.accountId ? "*" : c.accountId) + " " + c.perTenSeconds + " " +
                c.perDay)
            .encode((wire, c) -> wire.end(wire.begin(new SetOrderRatesEncoder()).accountId(c.accountId)
                .ordersPer10Seconds(c.perTenSeconds).ordersPerDay(c.perDay)))
            .core((core, c) -> core.setOrderRates(c.accountId, c.perTenSeconds, c.perDay))
            .model((model, c) -> model.administer(Subject.account(c.accountId),
                () -> model.rates.set(c.accountId, c.perTenSeconds, c.perDay)))),
        DEPOSIT(form(MoneyCommand.class)
            .print(CommandText::deposit).encode(CommandWire::deposit)
            .core(ExchangeStateMachine::deposit).model(ReferenceExchange::deposit)),
        WITHDRAW(form(MoneyCommand.class)
            .print(CommandText::withdraw).encode(CommandWire::withdraw)
            .core(ExchangeStateMachine::withdraw).model(ReferenceExchange::withdraw)),
        TRANSFER(form(MoneyCommand.class)
            .print(CommandText::transfer).encode(CommandWire::transfer)
            .core(ExchangeStateMachine::transfer).model(ReferenceExchange::transfer)),
        HOLD(form(MoneyCommand.class)
            .print(CommandText::holdWithdrawal).encode(CommandWire::holdWithdrawal)
            .core(ExchangeStateMachine::holdWithdrawal).model(ReferenceExchange::holdWithdrawal)),
        ADJUST(form(MoneyCommand.class)
            .print(CommandText::adjustBalance).encode(CommandWire::adjustBalance)
            .core(ExchangeStateMachine::adjustBalance).model(ReferenceExchange::adjustBalance)),
        COMPLETE(form(WithdrawalCompletion.class)
            .print(CommandText::completeWithdrawal).encode(CommandWire::completeWithdrawal)
            .core(ExchangeStateMachine::completeWithdrawal).model(ReferenceExchange::completeWithdrawal)),
        TICK(pause("tick")),
        STATE_HASH(form(Object.class)
            .word("state-hash").encode((wire, none) -> wire.blank(new StateHashRequestEncoder()))
            .coreText((target, none) -> target.takeStateHash()).model((model, none) -> model.takeStateHash())),
        PLACE_LIST(form(PlaceOrderList.class)
            .print(CommandText::placeOrderList).encode(CommandWire::placeOrderList)
            .core(ExchangeStateMachine::placeOrderList).model(ReferenceExchange::placeOrderList)),
        CANCEL_LIST(form(ListReference.class)
            .print(CommandText::cancelOrderList).encode(CommandWire::cancelOrderList)
            .core(ExchangeStateMachine::cancelOrderList).model(ReferenceExchange::cancelOrderList)),
        CANCEL_AFTER(form(CancelAllAfter.class)
            .print(CommandText::cancelAllAfter).encode(CommandWire::cancelAllAfter)
            .core(ExchangeStateMachine::cancelAllAfter).model(ReferenceExchange::cancelAllAfter)),
        PLACE_TRAILING(form(PlaceTrailingStop.class)
            .print(CommandText::placeTrailingStop).encode(CommandWire::placeTrailingStop)
            .core(ExchangeStateMachine::placeTrailingStop).model(ReferenceExchange::placeTrailingStop)),
        UPDATE_INSTRUMENT(form(InstrumentUpdate.class)
            .parse("update", Command::rules).encode(CommandWire::updateInstrument)
            .core(ExchangeStateMachine::updateInstrument).model(ReferenceExchange::updateInstrument)),
        REFERENCE_PRICE(form(NewPrice.class)
            .parse("reference-price", (words) -> new NewPrice(parseInt(words[1]), Long.parseLong(words[2])))
            .encode((wire, c) -> wire.end(
                wire.begin(new SetReferencePriceEncoder()).instrumentId(c.instrumentId).referencePrice(c.price)))
            .core((core, c) -> core.setReferencePrice(c.instrumentId, c.price))
            .model((model, c) -> model.administer(Subject.instrument(c.instrumentId),
                () -> model.instrumentUpdates.setReferencePrice(c.instrumentId, c.price)))),
        RESUME(form(Object.class)
            .word("resume").encode((wire, none) -> wire.blank(new ResumeTradingEncoder()))
            .core((core, none) -> core.resumeTrading())
            .model((model, none) -> model.administer(Subject.nothing(), model.states::resume))),
        ORDER_LIMITS(form(NewLimits.class)
            .parse("order-limits", (words) -> new NewLimits("*".equals(words[1]) ? 0 : parseInt(words[1]),
                new OrderLimits(parseInt(words[2]), parseInt(words[3]), parseInt(words[4]), parseInt(words[5]),
                parseInt(words[6]))))
            .encode((wire, c) -> wire.end(wire.begin(new SetOrderLimitsEncoder())
                .instrumentId(0 == c.instrumentId ? SetOrderLimitsEncoder.instrumentIdNullValue() : c.instrumentId)
                .maxOrders(c.limits.maxOrders()).maxAlgoOrders(c.limits.maxAlgoOrders())
                .maxIcebergOrders(c.limits.maxIcebergOrders()).maxOrderLists(c.limits.maxOrderLists())
                .maxAmendments(c.limits.maxAmendments())))
            .core((core, c) -> core.setOrderLimits(c.instrumentId, c.limits))
            .model((model, c) -> model.administer(Subject.instrument(c.instrumentId),
                () -> model.counts.set(c.instrumentId, c.limits)))),
        FILL_LIMIT(form(NewFillLimit.class)
            .parse("fill-limit", (words) ->
                new NewFillLimit("*".equals(words[1]) ? 0 : parseInt(words[1]), parseInt(words[2])))
            .encode((wire, c) -> wire.end(wire.begin(new SetFillLimitEncoder()).maxFills(c.maxFills)
                .instrumentId(0 == c.instrumentId ? SetFillLimitEncoder.instrumentIdNullValue() : c.instrumentId)))
            .core((core, c) -> core.setFillLimit(c.instrumentId, c.maxFills))
            .model((model, c) -> model.administer(Subject.instrument(c.instrumentId),
                () -> model.counts.setFillLimit(c.instrumentId, c.maxFills)))),
        LAG_LIMIT(form(Integer.class)
            .print((seconds) -> "lag-limit " + seconds)
            .encode((wire, seconds) -> wire.end(wire.begin(new SetLimitEncoder()).limitCode(1).limitValue(seconds)))
            .core((core, seconds) -> core.capacities().setLimit(1, seconds))
            .model((model, seconds) -> model.administer(Subject.nothing(), () -> model.closure.lag.set(seconds)))),
        SETTLED(form(Progress.class)
            .coreText((target, c) ->
            {
                target.machine.settlementLag().onTick(target.machine.nowNs(), c.lastEventSeq, c.settledSeq);
                return Answer.done().text();
            })
            .model((model, c) -> model.closure.lag.onTick(c.lastEventSeq, c.settledSeq))),
        MAKER_PROTECTION(form(NewProtection.class)
            .parse("protect", (words) -> new NewProtection(Long.parseLong(words[1]), parseInt(words[2]),
                Long.parseLong(words[3]), TimeUnit.SECONDS.toNanos(Long.parseLong(words[4]))))
            .encode((wire, c) -> wire.end(wire.begin(new SetMakerProtectionEncoder()).accountId(c.accountId)
                .instrumentId(c.instrumentId).maxQuantity(c.maxQuantity).intervalNs(c.intervalNs)
                .requestTimeNs(wire.changeTimeNs())))
            .core((core, c) -> core.setMakerProtection(c.accountId, c.instrumentId, c.maxQuantity, c.intervalNs))
            .model(ReferenceExchange::setMakerProtection)),
        CANCEL_CONNECTION(form(Connection.class)
            .parse("disconnect", (words) -> new Connection(Long.parseLong(words[1]), Long.parseLong(words[2])))
            .encode((wire, c) -> wire.end(wire.begin(new CancelConnectionOrdersEncoder()).accountId(c.accountId)
                .connectionId(c.connectionId).requestTimeNs(wire.changeTimeNs())))
            .core((core, c) -> core.cancelConnectionOrders(c.accountId, c.connectionId))
            .model(ReferenceExchange::cancelConnectionOrders)),
        CLOSE_SESSION(form(Long.class)
            .print((sessionId) -> "close-session " + sessionId)
            .core((core, sessionId) ->
            {
                core.closeSession(sessionId);
                return core.cancelSessionOrders();
            })
            .model(ReferenceExchange::closeSession)),
        RESTART(pause("restart")),
        CLOSE(form(NewClosure.class)
            .core((core, c) -> core.closeExchange(c.reason, c.idFloor))
            .model((model, c) -> model.answer(Subject.nothing(), () -> model.closure.close(c.reason, c.idFloor)))),
        OPEN(form(Object.class)
            .word("open").core((core, none) -> core.openExchange()).model((model, none) -> model.openExchange())),
        APPROVAL_RULE(form(NewRule.class)
            .core((core, c) -> core.setApprovalRule(c.assetId, c.rule.adjustmentsAbove(), c.rule.withdrawalsAbove()))
            .model((model, c) -> model.administer(
                Subject.asset(c.assetId), () -> model.approvals.setRule(ApprovalKind.RULE, c.assetId, c.rule)))),
        TRANSFER_RULE(form(NewRule.class)
            .core((core, c) -> core.setTransferRule(c.assetId, c.rule.depositsAbove(), c.rule.transfersAbove()))
            .model((model, c) -> model.administer(Subject.asset(c.assetId),
                () -> model.approvals.setRule(ApprovalKind.TRANSFER_RULE, c.assetId, c.rule)))),
        BEGIN_EPOCH(form(Long.class)
            .print((digest) -> "begin-epoch " + digest).core(ExchangeStateMachine::beginEpoch)
            .model((model, digest) -> model.administer(Subject.nothing(), () -> model.site.beginEpoch(digest)))),
        CLAIM(form(Long.class)
            .print((digest) -> "claim " + digest).core(ExchangeStateMachine::claimRestore)
            .model((model, digest) -> model.administer(Subject.nothing(), () -> model.site.claim(digest)))),
        UNLOCK_KEYS(form(Object.class)
            .word("unlock-keys").core((core, none) -> core.unlockKeys())
            .model((model, none) -> model.administer(Subject.nothing(), model.site::unlockKeys))),
        FENCE(form(Boolean.class)
            .print((isOn) -> "fence " + isOn).core((core, isOn) -> core.setPayoutFence(isOn, true))
            .model((model, isOn) -> model.administer(Subject.nothing(), () -> model.site.setFence(isOn, false)))),
        CONFIRM(form(Hold.class)
            .core((core, c) -> core.confirmHolds(c.accountId, new RequestId().set(c.transferId)))
            .model((model, c) -> model.administer(Subject.nothing(), () -> model.site.confirm(c)))),
        DECIDE(form(Decision.class)
            .core((core, c) -> core.decideApproval(c.approvalId, c.isApproved, c.isKnown))
            .model(ReferenceExchange::decideApproval)),
        PUT_KEY(form(KeyChange.class)
            .print((c) -> c.key.line("put-key " + c.action).toString())
            .core((core, c) -> core.putApiKey(c.action, CoreTarget.state(c.key)))
            .model((model, c) -> model.putApiKey(c.action, c.key))),
        REVOKE_KEY(form(ModelKey.Digest.class)
            .core((core, digest) -> core.revokeApiKey(digest.high(), digest.low()))
            .model(ReferenceExchange::revokeApiKey)),
        LISTEN_KEY(form(ListenKeyChange.class)
            .print((c) -> c.key.line("listen-key " + c.action).toString())
            .core((core, c) -> core.changeListenKey(c.action, CoreTarget.state(c.key)))
            .model((model, c) -> model.changeListenKey(c.action, c.key))),
        QUOTES(form(ReplaceQuotes.class)
            .print(CommandText::replaceQuotes).encode(CommandWire::replaceQuotes)
            .coreText(CoreTarget::replaceQuotes).model(ReferenceExchange::replaceQuotes));

        private final CommandForm<?> form;

        Kind(final CommandForm<?> form)
        {
            this.form = form;
        }
    }

    public Command(final long timestampNs, final Kind kind, final Object content)
    {
        this(timestampNs, kind, content, Sender.OPERATOR);
    }

    Command from(final Sender other)
    {
        return new Command(timestampNs, kind, content, other);
    }

    record KeyChange(ApiKeyAction action, ModelKey key)
    {
    }

    record ListenKeyChange(ListenKeyAction action, ModelKey key)
    {
    }

    public record NewProtection(long accountId, int instrumentId, long maxQuantity, long intervalNs)
    {
    }

    public record Connection(long accountId, long connectionId)
    {
    }

    /** What the service tells the core at a tick. */
    record Progress(long lastEventSeq, long settledSeq)
    {
    }

    record NewRule(int assetId, ModelApprovals.Rule rule)
    {
    }

    record Hold(long accountId, String transferId)
    {
        static final Hold ALL = new Hold(NULL_VALUE, "");
    }

    record Decision(long approvalId, boolean isApproved, boolean isKnown)
    {
    }

    record NewClosure(ClosureReason reason, long idFloor)
    {
    }

    public record NewAccount(long accountId, int feeGroupId)
    {
    }

    public record NewStatus(int instrumentId, InstrumentStatus status)
    {
    }

    /**
     * @param feeGroupId   group.
     * @param instrumentId instrument.
     * @param makerFeePpm  millionths.
     * @param takerFeePpm  millionths.
     */
    public record NewFees(int feeGroupId, int instrumentId, int makerFeePpm, int takerFeePpm)
    {
    }

    /**
     * @param accountId     whose limits; NULL_VALUE for those of all.
     * @param perTenSeconds most orders.
     * @param perDay        most orders.
     */
    public record NewRates(long accountId, int perTenSeconds, int perDay)
    {
    }

    public record NewPrice(int instrumentId, long price)
    {
    }

    public record NewFillLimit(int instrumentId, int maxFills)
    {
    }

    public record NewLimits(int instrumentId, OrderLimits limits)
    {
    }

    /** Parses a line of a scenario table, and applies it to the core. */
    public static CommandOutcome apply(final String[] words, final ExchangeStateMachine core)
    {
        return Arrays.stream(Kind.values()).filter((kind) -> words[0].equals(kind.form.word())).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("unknown command: " + String.join(" ", words)))
            .form.apply(words, core);
    }

    /** Returns the length of the message, or 0 if the command only lets time pass. */
    public int sendTo(final CommandWire wire)
    {
        return kind.form.sendTo(wire, content);
    }

    /** Returns the outcome as {@link Answer#text} formats that of the model. */
    public String sendTo(final CoreTarget core)
    {
        core.sender(sender);
        core.machine.sessionId(sender.sessionId());
        return kind.form.sendTo(core, content);
    }

    Answer sendTo(final ReferenceExchange model)
    {
        model.closure.sender = sender;
        model.orders.sessionId = sender.sessionId();
        return kind.form.sendTo(model, content);
    }

    String text()
    {
        return "at " + timestampNs + " " + kind.form.text(content) +
            (Sender.OPERATOR.equals(sender) ? "" : " from " + sender);
    }

    /** update INSTRUMENT, and NAME:VALUE for each rule that changes. */
    private static InstrumentUpdate rules(final String[] words)
    {
        final Map<String, Long> given = Arrays.stream(words).skip(2).map((word) -> word.split(":"))
            .collect(Collectors.toMap((pair) -> pair[0], (pair) -> Long.valueOf(pair[1])));
        final ToLongFunction<String> value = (name) -> given.getOrDefault(name, NULL_VALUE);
        final ToIntFunction<String> count =
            (name) -> given.getOrDefault(name, (long)InstrumentUpdate.UNCHANGED).intValue();
        return new InstrumentUpdate(
            Integer.parseInt(words[1]), value.applyAsLong("tick"), value.applyAsLong("minPrice"),
            value.applyAsLong("maxPrice"), value.applyAsLong("lot"), value.applyAsLong("minQuantity"), NULL_VALUE,
            value.applyAsLong("minNotional"), NULL_VALUE, count.applyAsInt("orders"), count.applyAsInt("band"));
    }
}
