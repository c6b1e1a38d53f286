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
import io.lockstep.core.command.Requester;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RejectCode;

import java.util.Arrays;
import java.util.StringJoiner;

/** Applies commands to the core, and formats each outcome as {@link Answer#text} does for the reference model. */
public final class CoreTarget implements ControlTarget<String>
{
    private final ExchangeStateMachine machine;
    private final int featureLevel;

    /**
     * @param machine to give commands to.
     * @param featureLevel of its genesis.
     */
    public CoreTarget(final ExchangeStateMachine machine, final int featureLevel)
    {
        this.machine = machine;
        this.featureLevel = featureLevel;
    }

    private static String text(final CommandOutcome outcome)
    {
        final StringJoiner orders = new StringJoiner(" and ");
        for (int i = 0; i < outcome.orderStateCount(); i++)
        {
            orders.add(text(outcome.orderState(i)));
        }
        return Answer.text(
            outcome.code(), outcome.isDuplicate(), outcome.hasOrderState() ? orders.toString() : null,
            outcome.available(), outcome.held(), outcome.affectedOrders());
    }

    static String text(final OrderState order)
    {
        return new Line("#" + order.orderId()).with("account", order.accountId())
            .with("instrument", order.instrumentId()).with("client", order.clientOrderId())
            .with("side", order.side()).with("type", order.orderType()).with("tif", order.timeInForce())
            .with("status", order.status()).with("reason", order.closeReason()).with("price", order.priceTicks())
            .with("lots", order.quantityLots()).with("quote", order.quoteQuantity())
            .with("stop", order.stopPriceTicks()).with("leaves", order.leavesLots()).with("cum", order.cumLots())
            .with("cumQuote", order.cumQuoteAmount()).with("created", order.createTimeNs())
            .with("steps", order.steps()).toString();
    }

    @Override
    public String genesis(final long chainId)
    {
        return text(machine.genesis(chainId, featureLevel));
    }

    @Override
    public String createAsset(final Asset asset)
    {
        return text(machine.createAsset(asset));
    }

    @Override
    public String createInstrument(final InstrumentDefinition definition)
    {
        return text(machine.createInstrument(definition));
    }

    @Override
    public String createAccount(final long accountId, final int feeGroupId)
    {
        return text(machine.createAccount(accountId, feeGroupId));
    }

    @Override
    public String placeOrder(final PlaceOrder command)
    {
        return text(machine.placeOrder(command));
    }

    @Override
    public String cancelOrder(final OrderReference command)
    {
        return text(machine.cancelOrder(command));
    }

    @Override
    public String placeTrailingStop(final PlaceTrailingStop command)
    {
        return text(machine.placeTrailingStop(command));
    }

    @Override
    public String placeOrderList(final PlaceOrderList command)
    {
        return text(machine.placeOrderList(command));
    }

    @Override
    public String cancelOrderList(final ListReference command)
    {
        return text(machine.cancelOrderList(command));
    }

    @Override
    public String replaceOrder(final ReplaceOrder command)
    {
        return text(machine.replaceOrder(command));
    }

    @Override
    public String amendOrder(final AmendOrder command)
    {
        return text(machine.amendOrder(command));
    }

    @Override
    public String moveOrder(final MoveOrder command)
    {
        return text(machine.moveOrder(command));
    }

    @Override
    public String replaceQuotes(final ReplaceQuotes command)
    {
        final CommandOutcome outcome = machine.replaceQuotes(command);
        final StringJoiner levels = new StringJoiner(" ");
        for (int i = 0; i < command.storedCount(); i++)
        {
            levels.add(ModelQuotes.levelText(outcome.quoteOrderId(i), outcome.quoteLeavesQuantity(i)));
        }
        return RejectCode.NONE == outcome.code() ? ModelQuotes.answer(levels.toString()).text() : text(outcome);
    }

    @Override
    public String massCancel(final MassCancel command)
    {
        return text(machine.massCancel(command));
    }

    @Override
    public String cancelAllAfter(final CancelAllAfter command)
    {
        return text(machine.cancelAllAfter(command));
    }

    @Override
    public String queryOrder(final OrderReference query)
    {
        return text(machine.queryOrder(query));
    }

    @Override
    public String updateAccount(final AccountUpdate command)
    {
        return text(machine.updateAccount(command));
    }

    @Override
    public String setInstrumentStatus(final int instrumentId, final InstrumentStatus status)
    {
        return text(machine.setInstrumentStatus(instrumentId, status));
    }

    @Override
    public String updateInstrument(final InstrumentUpdate update)
    {
        return text(machine.updateInstrument(update));
    }

    @Override
    public String resumeTrading()
    {
        return text(machine.resumeTrading());
    }

    @Override
    public String haltTrading()
    {
        return text(machine.haltTrading());
    }

    @Override
    public String setFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        return text(machine.setFees(feeGroupId, instrumentId, makerFeePpm, takerFeePpm));
    }

    @Override
    public String setOrderRates(final long accountId, final int perTenSeconds, final int perDay)
    {
        return text(machine.setOrderRates(accountId, perTenSeconds, perDay));
    }

    @Override
    public String setOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        return text(machine.setOrderLimits(instrumentId, limits));
    }

    @Override
    public String deposit(final MoneyCommand command)
    {
        return text(machine.deposit(command));
    }

    @Override
    public String withdraw(final MoneyCommand command)
    {
        return text(machine.withdraw(command));
    }

    @Override
    public String transfer(final MoneyCommand command)
    {
        return text(machine.transfer(command));
    }

    @Override
    public String holdWithdrawal(final MoneyCommand command)
    {
        return text(machine.holdWithdrawal(command));
    }

    @Override
    public String adjustBalance(final MoneyCommand command)
    {
        return text(machine.adjustBalance(command));
    }

    @Override
    public String completeWithdrawal(final WithdrawalCompletion command)
    {
        return text(machine.completeWithdrawal(command));
    }

    @Override
    public String takeStateHash()
    {
        machine.takeStateHash();
        return Answer.done().text();
    }

    @Override
    public String tick()
    {
        return Answer.done().text();
    }

    @Override
    public void sender(final Sender sender)
    {
        final Requester requester = machine.requester();
        PackedText.set(requester.name, sender.name());
        final String reason = sender.reason();
        Arrays.setAll(requester.reason, i -> PackedText.word(reason, i));
        requester.personId = Requester.personId(requester.name, Sender.Role.API_KEY == sender.role());
        requester.isGateway = Sender.Role.API_KEY == sender.role();
        requester.isOperator = Sender.Role.OPERATOR == sender.role();
        requester.isCorrection = sender.isCorrection();
    }

    @Override
    public String closeExchange(final ClosureReason reason, final long idFloor)
    {
        return text(machine.closeExchange(reason, idFloor));
    }

    @Override
    public String openExchange()
    {
        return text(machine.openExchange());
    }

    @Override
    public String setApprovalRule(final int assetId, final ModelApprovals.Rule rule)
    {
        return text(machine.setApprovalRule(assetId, rule.adjustmentsAbove(), rule.withdrawalsAbove()));
    }

    @Override
    public String decideApproval(final Command.Decision decision)
    {
        return text(machine.decideApproval(decision.approvalId(), decision.isApproved(), decision.isKnown()));
    }

    @Override
    public String putApiKey(final ApiKeyAction action, final ModelKey key)
    {
        return text(machine.putApiKey(action, state(key)));
    }

    @Override
    public String revokeApiKey(final ModelKey.Digest digest)
    {
        return text(machine.revokeApiKey(digest.high(), digest.low()));
    }

    @Override
    public String changeListenKey(final ListenKeyAction action, final ModelKey key)
    {
        return text(machine.changeListenKey(action, state(key)));
    }

    private static ApiKeyState state(final ModelKey key)
    {
        final ApiKeyState state = new ApiKeyState();
        state.reset(key.digest.high(), key.digest.low());
        PackedText.set(state.name, key.name);
        PackedText.set(state.issuedBy, key.issuedBy);
        Arrays.setAll(state.sealed, i -> PackedText.word(key.sealed, i));
        state.sealedLength = key.sealed.length();
        state.accountId = key.accountId;
        state.version = key.version;
        state.issuedTimeNs = key.issuedTimeNs;
        state.listenOpenedTimeNs = key.listenOpenedTimeNs;
        state.permissions = key.permissions;
        return state;
    }
}
