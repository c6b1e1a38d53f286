package io.lockstep.gateway.model.file;

import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderProgress;
import io.lockstep.projection.OrderTerms;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

/** Writes an order to a {@link ModelSerializer}, or reads one. */
public final class OrderCodec
{
    /** The placeholder argument when reading; see {@link ModelSerializer}. */
    public static final OrderView BLANK = new OrderView(
        new OrderTerms(
            0, 0, 0, "", 0, 0, 0, 0, 0, 0, Side.NULL_VAL, OrderType.NULL_VAL, TimeInForce.NULL_VAL,
            SelfTradePrevention.NULL_VAL, 0, 0),
        new OrderProgress(0, 0, 0, 0, 0, 0, 0, OrderStatus.NEW, CloseReason.NONE, true, 0, 0, 0));

    private OrderCodec()
    {
    }

    public static OrderView image(final ModelSerializer image, final OrderView known)
    {
        final OrderTerms terms = image(image, known.terms());
        final OrderProgress progress = image(image, known.progress());
        final OrderExtras extras = image(image, known.extras());

        final String cancelId = image.isSince(11) && CloseReason.REDUCED_TO_FILLED == progress.closeReason() ?
            image.text(known.cancelClientOrderId()) : "";
        return image.isReading() ? new OrderView(terms, progress, extras).withRequestIds(cancelId, "") : known;
    }

    private static OrderExtras image(final ModelSerializer image, final OrderExtras known)
    {
        if (!image.isSince(7) || !image.value(!OrderExtras.NONE.equals(known)))
        {
            return OrderExtras.NONE;
        }

        return new OrderExtras(
            image(image, known.fields()), image.value(known.decrementedQuantity()),
            image.value(known.preventedMatchId()), image.value(known.isClosedWhilePending()));
    }

    private static OrderFieldValues image(final ModelSerializer image, final OrderFieldValues known)
    {
        final OrderFieldValues fields = new OrderFieldValues();
        if (!image.isSince(9))
        {
            return fields.setShortForm(image.value(0L), image.value(0), image.code((short)0), image.value(0));
        }
        final long presence = image.value(known.presence());
        if (0 != presence >>> OrderField.ALL.size())
        {
            throw new IllegalArgumentException("an order has a field of a later release: upgrade the gateway");
        }
        for (final OrderField field : OrderField.ALL)
        {
            fields.set(field, 0 == (presence & field.bit()) ? field.absentValue : image.value(known.get(field)));
        }
        return 0 == fields.memoSize() ? fields : fields.memo(image.bytes(known.memo()));
    }

    private static OrderTerms image(final ModelSerializer image, final OrderTerms known)
    {
        return new OrderTerms(
            image.value(known.orderId()), image.value(known.accountId()), image.value(known.instrumentId()),
            image.text(known.clientOrderId()), image.value(known.price()), image.value(known.quantity()),
            image.value(known.quoteQuantity()), image.value(known.stopPrice()), image.value(known.displayQuantity()),
            image.value(known.expireTimeNs()), Side.get(image.code(known.side().value())),
            OrderType.get(image.code(known.orderType().value())),
            TimeInForce.get(image.code(known.timeInForce().value())),
            SelfTradePrevention.get(image.code(known.selfTradePrevention().value())),
            image.value(known.createTimeNs()), image.value(known.replacedOrderId()));
    }

    private static OrderProgress image(final ModelSerializer image, final OrderProgress known)
    {
        return new OrderProgress(
            image.value(known.leavesQuantity()), image.value(known.displayedQuantity()),
            image.value(known.cumQuantity()), image.value(known.cumQuoteAmount()), image.value(known.workingTimeNs()),
            image.value(known.updateTimeNs()), image.value(known.updateEventSeq()),
            OrderStatus.get(image.code(known.status().value())),
            CloseReason.get(image.code(known.closeReason().value())), image.value(known.isOpen()),
            image.value(known.orderListId()), image.isSince(2) ? image.value(known.trailingDelta()) : 0,
            image.isSince(5) ? image.value(known.trailingTimeNs()) : OrderInfo.NONE);
    }
}
