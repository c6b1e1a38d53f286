package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.client.MassCancelDecoder;
import io.lockstep.sbe.client.OrderQueryDecoder;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.egress.ResultPublisher;

/** Passes the current order command to the core, and replies. Allocates nothing. */
final class OrderIngress
{
    private final MassCancelDecoder massCancel = new MassCancelDecoder();
    private final CancelAllAfterDecoder cancelAllAfter = new CancelAllAfterDecoder();
    private final OrderQueryDecoder orderQuery = new OrderQueryDecoder();
    private final OrderReference query = new OrderReference();
    private final MassCancel cancelMany = new MassCancel();
    private final CancelAllAfter countdown = new CancelAllAfter();
    private final CommandDecoder decoder;
    private final OrderCommandDecoder messages;
    private final ExchangeStateMachine core;
    private final ResultPublisher replies;

    OrderIngress(
        final CommandDecoder decoder,
        final OrderCommandDecoder messages,
        final ExchangeStateMachine core,
        final ResultPublisher replies)
    {
        this.decoder = decoder;
        this.messages = messages;
        this.core = core;
        this.replies = replies;
    }

    void newOrder()
    {
        final PlaceOrder place = messages.newOrder(decoder);
        answerOrder(core.placeOrder(place), place.accountId, Quantities.NULL_VALUE, place.clientOrderId);
    }

    void cancelOrder()
    {
        final OrderReference cancel = messages.cancelOrder(decoder, decoder.buffer(), decoder.body());
        answerOrder(core.cancelOrder(cancel), cancel.accountId, cancel.orderId, cancel.clientOrderId);
    }

    void replaceOrder()
    {
        final ReplaceOrder replace = messages.replaceOrder(decoder, decoder.buffer(), decoder.body());
        final OrderReference target = replace.target;
        answerOrder(
            core.replaceOrder(replace), target.accountId, target.orderId, replace.replacement.clientOrderId);
    }

    void amendOrder()
    {
        final AmendOrder amend = messages.amendOrder(decoder, decoder.buffer(), decoder.body());
        final OrderReference target = amend.target;
        answerOrder(core.amendOrder(amend), target.accountId, target.orderId, target.clientOrderId);
    }

    void moveOrder()
    {
        final MoveOrder move = messages.moveOrder(decoder, decoder.buffer(), decoder.body());
        final OrderReference target = move.target;
        answerOrder(core.moveOrder(move), target.accountId, target.orderId, target.clientOrderId);
    }

    void newOrderList()
    {
        place(messages.newOrderList(decoder, decoder.buffer(), decoder.body()));
    }

    void newLinkedOrders()
    {
        place(messages.newLinkedOrders(decoder, decoder.buffer(), decoder.body()));
    }

    private void place(final PlaceOrderList list)
    {
        answerOrder(core.placeOrderList(list), list.accountId, Quantities.NULL_VALUE, list.clientListId);
    }

    void cancelOrderList()
    {
        final ListReference list = messages.cancelOrderList(decoder, decoder.buffer(), decoder.body());
        answerOrder(core.cancelOrderList(list), list.accountId, list.listId, list.clientListId);
    }

    void newTrailingStop()
    {
        final PlaceTrailingStop stop = messages.newTrailingStop(decoder, decoder.buffer(), decoder.body());
        answerOrder(
            core.placeTrailingStop(stop), stop.order.accountId, Quantities.NULL_VALUE, stop.order.clientOrderId);
    }

    CommandOutcome massCancel()
    {
        decoder.read(massCancel);
        cancelMany.accountId = massCancel.accountId();
        cancelMany.instrumentId = AdminFields.instrumentIdOrAll(massCancel.instrumentId());
        cancelMany.hasSide = io.lockstep.sbe.common.Side.NULL_VAL.value() != massCancel.sideRaw();
        cancelMany.side = Side.of(massCancel.sideRaw());
        return core.massCancel(cancelMany);
    }

    CommandOutcome cancelAllAfter()
    {
        decoder.read(cancelAllAfter);
        countdown.accountId = cancelAllAfter.accountId();
        countdown.instrumentId = AdminFields.instrumentIdOrAll(cancelAllAfter.instrumentId());
        countdown.countdownNs = cancelAllAfter.countdownNs();
        return core.cancelAllAfter(countdown);
    }

    void query()
    {
        decoder.read(orderQuery);
        query.accountId = orderQuery.accountId();
        query.instrumentId = orderQuery.instrumentId();
        query.orderId = orderQuery.orderId();
        AsciiFields.get(
            decoder.buffer(), decoder.body() + OrderQueryDecoder.clientOrderIdEncodingOffset(), query.clientOrderId);

        final CommandOutcome outcome = core.queryOrder(query);
        if (RejectCode.NONE == outcome.code())
        {
            replies.orderStatus(outcome.orderState(), false, true, core);
        }
        else
        {
            replies.result(outcome, query.accountId, query.orderId, query.clientOrderId, core.nowNs());
        }
    }

    /** Replies to a rejected or duplicate command. An accepted command is answered by execution reports. */
    private void answerOrder(
        final CommandOutcome outcome, final long accountId, final long orderId, final RequestId requestId)
    {
        if (RejectCode.NONE != outcome.code())
        {
            replies.result(outcome, accountId, orderId, requestId, core.nowNs());
        }
        else if (outcome.isDuplicate())
        {
            replies.duplicateOrders(outcome, core);
        }
    }
}
