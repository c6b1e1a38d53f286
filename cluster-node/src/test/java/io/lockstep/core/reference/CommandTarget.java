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
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderLimits;

/**
 * A receiver of commands: the core, the reference model, or an encoder of text or SBE messages.
 *
 * @param <R> the result of a command.
 */
public interface CommandTarget<R>
{
    R genesis(long chainId);

    R createAsset(Asset asset);

    R createInstrument(InstrumentDefinition definition);

    R createAccount(long accountId, int feeGroupId);

    R placeOrder(PlaceOrder command);

    R cancelOrder(OrderReference command);

    R placeTrailingStop(PlaceTrailingStop command);

    R placeOrderList(PlaceOrderList command);

    R cancelOrderList(ListReference command);

    R replaceOrder(ReplaceOrder command);

    R amendOrder(AmendOrder command);

    R moveOrder(MoveOrder command);

    R replaceQuotes(ReplaceQuotes command);

    R massCancel(MassCancel command);

    R cancelAllAfter(CancelAllAfter command);

    R queryOrder(OrderReference query);

    R updateAccount(AccountUpdate command);

    R setInstrumentStatus(int instrumentId, InstrumentStatus status);

    R haltTrading();

    R resumeTrading();

    R updateInstrument(InstrumentUpdate update);

    R setFees(int feeGroupId, int instrumentId, int makerFeePpm, int takerFeePpm);

    R setOrderRates(long accountId, int perTenSeconds, int perDay);

    R setOrderLimits(int instrumentId, OrderLimits limits);

    R deposit(MoneyCommand command);

    R withdraw(MoneyCommand command);

    R transfer(MoneyCommand command);

    R holdWithdrawal(MoneyCommand command);

    R adjustBalance(MoneyCommand command);

    R completeWithdrawal(WithdrawalCompletion command);

    /** Takes the state hash. */
    R takeStateHash();

    /** Advances the time without a command. */
    R tick();
}
