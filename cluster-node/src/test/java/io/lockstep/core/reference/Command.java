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
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.OrderLimits;

/**
 * A command with its cluster time. It is never modified, so it can be applied to many targets.
 *
 * @param content the command's fields, in the class that belongs to its kind.
 */
public record Command(long timestampNs, Kind kind, Object content, Sender sender)
{
    public enum Kind
    {
        GENESIS, ASSET, INSTRUMENT, ACCOUNT, PLACE, CANCEL, REPLACE, AMEND, MOVE, MASS_CANCEL, QUERY,
        UPDATE_ACCOUNT, INSTRUMENT_STATUS, HALT, FEES, ORDER_RATES, DEPOSIT, WITHDRAW, TRANSFER, HOLD, ADJUST,
        COMPLETE, TICK, STATE_HASH, PLACE_LIST, CANCEL_LIST, CANCEL_AFTER, PLACE_TRAILING, UPDATE_INSTRUMENT, RESUME,
        ORDER_LIMITS, RESTART, CLOSE, OPEN, APPROVAL_RULE, DECIDE, PUT_KEY, REVOKE_KEY, LISTEN_KEY, QUOTES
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

    record NewRule(int assetId, ModelApprovals.Rule rule)
    {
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

    public record NewLimits(int instrumentId, OrderLimits limits)
    {
    }

    public <R> R sendTo(final CommandTarget<R> target)
    {
        return target instanceof ControlTarget<R> control ? sendControlTo(control) : sendCommonTo(target);
    }

    private <R> R sendControlTo(final ControlTarget<R> target)
    {
        target.sender(sender);
        return switch (kind)
        {
            case RESTART -> target.tick();
            case CLOSE -> target.closeExchange(((NewClosure)content).reason, ((NewClosure)content).idFloor);
            case OPEN -> target.openExchange();
            case APPROVAL_RULE -> target.setApprovalRule(((NewRule)content).assetId, ((NewRule)content).rule);
            case DECIDE -> target.decideApproval((Decision)content);
            case PUT_KEY -> target.putApiKey(((KeyChange)content).action, ((KeyChange)content).key);
            case REVOKE_KEY -> target.revokeApiKey((ModelKey.Digest)content);
            case LISTEN_KEY ->
                target.changeListenKey(((ListenKeyChange)content).action, ((ListenKeyChange)content).key);
            default -> sendCommonTo(target);
        };
    }

    private <R> R sendCommonTo(final CommandTarget<R> target)
    {
        switch (kind)
        {
            case GENESIS:
                return target.genesis((Long)content);

            case ASSET:
                return target.createAsset((Asset)content);

            case INSTRUMENT:
                return target.createInstrument((InstrumentDefinition)content);

            case ACCOUNT:
                final NewAccount account = (NewAccount)content;
                return target.createAccount(account.accountId, account.feeGroupId);

            case UPDATE_ACCOUNT:
                return target.updateAccount((AccountUpdate)content);

            case INSTRUMENT_STATUS, UPDATE_INSTRUMENT, HALT, RESUME:
                return sendMarketChangeTo(target);

            case FEES:
                final NewFees fees = (NewFees)content;
                return target.setFees(fees.feeGroupId, fees.instrumentId, fees.makerFeePpm, fees.takerFeePpm);

            case ORDER_RATES:
                final NewRates rates = (NewRates)content;
                return target.setOrderRates(rates.accountId, rates.perTenSeconds, rates.perDay);

            case ORDER_LIMITS:
                return target.setOrderLimits(((NewLimits)content).instrumentId, ((NewLimits)content).limits);

            case TICK:
                return target.tick();

            case STATE_HASH:
                return target.takeStateHash();

            case COMPLETE:
                return target.completeWithdrawal((WithdrawalCompletion)content);

            case PLACE_LIST:
                return target.placeOrderList((PlaceOrderList)content);

            case PLACE_TRAILING:
                return target.placeTrailingStop((PlaceTrailingStop)content);

            case CANCEL_AFTER:
                return target.cancelAllAfter((CancelAllAfter)content);

            case CANCEL_LIST:
                return target.cancelOrderList((ListReference)content);

            default:
                return content instanceof MoneyCommand ? sendMoneyTo(target) : sendOrderTo(target);
        }
    }

    private <R> R sendMarketChangeTo(final CommandTarget<R> target)
    {
        return switch (kind)
        {
            case HALT -> target.haltTrading();
            case RESUME -> target.resumeTrading();
            case UPDATE_INSTRUMENT -> target.updateInstrument((InstrumentUpdate)content);
            default -> target.setInstrumentStatus(((NewStatus)content).instrumentId, ((NewStatus)content).status);
        };
    }

    private <R> R sendMoneyTo(final CommandTarget<R> target)
    {
        final MoneyCommand command = (MoneyCommand)content;
        switch (kind)
        {
            case DEPOSIT:
                return target.deposit(command);

            case WITHDRAW:
                return target.withdraw(command);

            case TRANSFER:
                return target.transfer(command);

            case HOLD:
                return target.holdWithdrawal(command);

            default:
                return target.adjustBalance(command);
        }
    }

    private <R> R sendOrderTo(final CommandTarget<R> target)
    {
        switch (kind)
        {
            case PLACE:
                return target.placeOrder((PlaceOrder)content);

            case CANCEL:
                return target.cancelOrder((OrderReference)content);

            case QUERY:
                return target.queryOrder((OrderReference)content);

            case REPLACE:
                return target.replaceOrder((ReplaceOrder)content);

            case AMEND:
                return target.amendOrder((AmendOrder)content);

            case MOVE:
                return target.moveOrder((MoveOrder)content);

            case QUOTES:
                return target.replaceQuotes((ReplaceQuotes)content);

            default:
                return target.massCancel((MassCancel)content);
        }
    }
}
