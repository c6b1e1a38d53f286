package io.lockstep.core.reference;

import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.RejectCode;

/** The reference model's closure and id floor: "A closed exchange" in docs/trading/guards.md. */
final class ModelClosure
{
    static final long MAX_ID_FLOOR = 1L << 52;

    final ModelSite site;
    final ModelLag lag = new ModelLag();
    private final ModelOrders orders;
    private final ModelEvents events;
    ClosureReason reason = ClosureReason.NONE;
    /** Of the current command. */
    Sender sender = Sender.OPERATOR;
    Runnable onRestore;

    ModelClosure(final ModelOrders orders, final ModelSite site, final ModelEvents events)
    {
        this.orders = orders;
        this.site = site;
        this.events = events;
    }

    Answer close(final ClosureReason asked, final long idFloor)
    {
        Refused.when(null == asked || ClosureReason.NONE == asked, RejectCode.INVALID_ENUM_VALUE);
        Refused.when(idFloor < 0 || idFloor > MAX_ID_FLOOR, RejectCode.INVALID_REFERENCE_DATA);
        Refused.when(
            ClosureReason.RESTORE == asked && asked != reason && !Sender.PREPARER.equals(sender) &&
            site.needsSecondPerson(), RejectCode.UNAUTHORISED);
        final boolean mayWeaken = ClosureReason.RESTORE == reason && sender.isCorrection() && !site.lacksToken();
        final ClosureReason next = ClosureReason.OPERATOR == asked && isClosed() && !mayWeaken ? reason : asked;
        if (next == reason && idFloor <= Math.min(orders.nextOrderId, orders.nextTradeId))
        {
            return Answer.duplicate();
        }
        reason = next;
        events.add(FullEventText.closure(reason, idFloor, orders.nextTradeId - 1));
        orders.nextOrderId = Math.max(orders.nextOrderId, idFloor);
        orders.nextTradeId = Math.max(orders.nextTradeId, idFloor);
        if (ClosureReason.RESTORE == asked)
        {
            onRestore.run();
        }
        if (ClosureReason.OPERATOR == reason)
        {
            site.unlockKeys();
        }
        return Answer.done();
    }

    /** The caller then triggers the stops. */
    Answer open()
    {
        if (!isClosed())
        {
            return Answer.duplicate();
        }
        Refused.when(site.lacksToken(), RejectCode.UNAUTHORISED);
        reason = ClosureReason.NONE;
        events.add(FullEventText.closure(reason, 0, orders.nextTradeId - 1));
        site.onOpen();
        return Answer.done();
    }

    boolean isClosed()
    {
        return ClosureReason.NONE != reason;
    }

    boolean isCorrection()
    {
        return ClosureReason.RESTORE == reason && sender.isCorrection() && !site.needsSecondPerson();
    }

    void checkOpen()
    {
        Refused.when(isClosed(), RejectCode.EXCHANGE_CLOSED);
    }

    void checkTrading()
    {
        checkOpen();
        lag.check();
        orders.checkRoomForTradedIds();
    }

    /** After a restore, a gateway can only stop things. */
    boolean isGatewayBarred()
    {
        return ClosureReason.RESTORE == reason && Sender.Role.API_KEY == sender.role();
    }

    /** After a restore, only a correction passes. */
    void checkRestored()
    {
        Refused.when(ClosureReason.RESTORE == reason && !isCorrection(), RejectCode.EXCHANGE_CLOSED);
    }

    /** After a restore, only an operator passes. */
    void checkOperator()
    {
        Refused.when(
            ClosureReason.RESTORE == reason && Sender.Role.OPERATOR != sender.role(), RejectCode.EXCHANGE_CLOSED);
    }
}
