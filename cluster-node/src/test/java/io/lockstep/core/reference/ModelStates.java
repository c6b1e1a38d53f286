package io.lockstep.core.reference;

import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.RejectCode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's status changes of instruments and accounts, and their effects on orders. */
final class ModelStates
{
    private final int featureLevel;
    private final ModelCatalog catalog;
    private final ModelOrders orders;
    private final ModelOrderHandler desk;
    private final Settlement settlement;
    private final IncomingOrders incoming;
    private final ModelEvents events;

    ModelStates(
        final int featureLevel,
        final ModelCatalog catalog,
        final ModelOrders orders,
        final ModelOrderHandler desk,
        final Settlement settlement,
        final IncomingOrders incoming,
        final ModelEvents events)
    {
        this.featureLevel = featureLevel;
        this.catalog = catalog;
        this.orders = orders;
        this.desk = desk;
        this.settlement = settlement;
        this.incoming = incoming;
        this.events = events;
    }

    Answer update(final AccountUpdate command)
    {
        Refused.when(
            (command.hasStatus && null == command.status) || !command.isCancelOrdersKnown,
            RejectCode.INVALID_ENUM_VALUE);
        final ModelAccount account = catalog.tradingAccount(command.accountId);
        Refused.when(
            !command.hasStatus && !command.hasFeeGroup && !command.isCancelOrders, RejectCode.INVALID_COMBINATION);
        Refused.when(command.hasFeeGroup && command.feeGroupId < 0, RejectCode.INVALID_REFERENCE_DATA);
        final boolean isChange = (command.hasStatus && command.status != account.status) ||
            (command.hasFeeGroup && command.feeGroupId != account.feeGroupId);
        final boolean isCancel = command.isCancelOrders &&
            orders.open.values().stream().anyMatch(order -> order.account == account);
        if (!isChange && !isCancel)
        {
            return Answer.duplicate();
        }
        account.status = command.hasStatus ? command.status : account.status;
        account.feeGroupId = command.hasFeeGroup ? command.feeGroupId : account.feeGroupId;
        if (isChange)
        {
            events.accountChanged(account);
        }
        return Answer.cancelled(
            isCancel ? desk.cancelAll(order -> order.account == account, CloseReason.ACCOUNT_STATUS) : 0);
    }

    Answer set(final int instrumentId, final InstrumentStatus status)
    {
        Refused.when(null == status, RejectCode.INVALID_ENUM_VALUE);
        final ModelInstrument instrument = catalog.instrument(instrumentId);
        final InstrumentStatus from = instrument.status;
        if (from == status && null == instrument.statusBeforeHalt)
        {
            return Answer.duplicate();
        }
        Refused.when(InstrumentStatus.DELISTED == from && featureLevel < 7, RejectCode.INVALID_COMBINATION);
        if (InstrumentStatus.PRE_OPEN == from && InstrumentStatus.DELISTED != status &&
            NULL_VALUE != new Auction(instrument).priceTicks())
        {
            catalog.closure.checkOpen();
        }
        instrument.statusBeforeHalt = null;
        instrument.status = status;
        if (InstrumentStatus.DELISTED == status)
        {
            events.instrumentStatusChanged(instrument, from, NULL_VALUE, NULL_VALUE);
            return Answer.cancelled(cancelAll(instrument));
        }
        if (InstrumentStatus.PRE_OPEN == from)
        {
            final Auction auction = new Auction(instrument);
            events.instrumentStatusChanged(instrument, from, auction.priceTicks(), auction.lots());
            auction.run(settlement);
        }
        else
        {
            events.instrumentStatusChanged(instrument, from, NULL_VALUE, NULL_VALUE);
        }
        incoming.trigger(instrument);
        return Answer.done();
    }

    Answer halt()
    {
        final List<ModelInstrument> open = catalog.instruments.values().stream()
            .filter(instrument -> InstrumentStatus.TRADING == instrument.status ||
                InstrumentStatus.POST_ONLY == instrument.status)
            .toList();
        for (final ModelInstrument instrument : open)
        {
            final InstrumentStatus before = instrument.status;
            set(instrument.definition.instrumentId(), InstrumentStatus.HALT);
            instrument.statusBeforeHalt = featureLevel < 7 ? null : before;
        }
        return open.isEmpty() ? Answer.duplicate() : Answer.done();
    }

    Answer resume()
    {
        final List<ModelInstrument> halted =
            catalog.instruments.values().stream().filter(instrument -> null != instrument.statusBeforeHalt).toList();
        halted.forEach(instrument -> set(instrument.definition.instrumentId(), instrument.statusBeforeHalt));
        return halted.isEmpty() ? Answer.duplicate() : Answer.cancelled(halted.size());
    }

    private int cancelAll(final ModelInstrument instrument)
    {
        final List<ModelOrder> all = new ArrayList<>(instrument.bids);
        all.addAll(instrument.asks);
        all.addAll(waiting(instrument));
        instrument.followers.stream().filter(ModelOrder::isBuy).forEach(all::add);
        instrument.followers.stream().filter(order -> !order.isBuy()).forEach(all::add);
        instrument.due.forEach(list -> all.add(list.orders().get(1)));
        return settlement.closeAll(all, CloseReason.INSTRUMENT_STATUS);
    }

    /** Rising from the lowest stop price on, then falling from the highest; within a stop price the oldest first. */
    static List<ModelOrder> waiting(final ModelInstrument instrument)
    {
        final List<ModelOrder> all = new ArrayList<>(instrument.waiting);
        all.sort(Comparator.comparing((ModelOrder order) -> !IncomingOrders.isRising(order))
            .thenComparingLong(order -> IncomingOrders.isRising(order) ? order.stopTicks : -order.stopTicks));
        return all;
    }
}
