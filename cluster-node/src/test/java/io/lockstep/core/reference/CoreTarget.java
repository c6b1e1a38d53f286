package io.lockstep.core.reference;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.command.Requester;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.RejectCode;

import java.util.Arrays;
import java.util.StringJoiner;

/** Applies commands to the core, and formats each outcome as {@link Answer#text} does for the reference model. */
public final class CoreTarget
{
    final ExchangeStateMachine machine;
    final int featureLevel;

    /**
     * @param machine to give commands to.
     * @param featureLevel of its genesis.
     */
    public CoreTarget(final ExchangeStateMachine machine, final int featureLevel)
    {
        this.machine = machine;
        this.featureLevel = featureLevel;
    }

    static String text(final CommandOutcome outcome)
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
            .with("display", order.displayLots()).with("place", order.placeInList())
            .with("chainRole", order.chainRole()).with("steps", order.steps()).toString();
    }

    String replaceQuotes(final ReplaceQuotes command)
    {
        final CommandOutcome outcome = machine.replaceQuotes(command);
        final StringJoiner levels = new StringJoiner(" ");
        for (int i = 0; i < command.storedCount(); i++)
        {
            levels.add(ModelQuotes.levelText(outcome.quoteOrderId(i), outcome.quoteLeavesQuantity(i)));
        }
        return RejectCode.NONE == outcome.code() ? ModelQuotes.answer(levels.toString()).text() : text(outcome);
    }

    String takeStateHash()
    {
        machine.takeStateHash();
        return Answer.done().text();
    }

    void sender(final Sender sender)
    {
        final Requester requester = machine.requester();
        PackedText.set(requester.name, sender.name());
        final String reason = sender.reason();
        Arrays.setAll(requester.reason, i -> PackedText.word(reason, i));
        requester.isApiKey = Sender.Role.API_KEY == sender.role();
        requester.sessionId = sender.sessionId();
        requester.isNode = Sender.PREPARER.equals(sender);
        requester.isGateway = Sender.Role.API_KEY == sender.role();
        requester.isOperator = Sender.Role.OPERATOR == sender.role();
        requester.claimsCorrection = sender.isCorrection();
    }

    static ApiKeyState state(final ModelKey key)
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
