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

    private static final short NO_CODE = 0;

    private OrderCodec()
    {
    }

    public static OrderView image(final ModelSerializer image, final OrderView known)
    {
        if (image.isReading())
        {
            return read(image);
        }
        writeTerms(image, known);
        writeProgress(image, known);
        image(image, known.extras());
        imageOfCancelId(image, known.closeReason(), known.cancelClientOrderId());
        return known;
    }

    private static OrderView read(final ModelSerializer image)
    {
        final OrderTerms terms = readTerms(image);
        final OrderProgress progress = readProgress(image);
        return new OrderView(terms, progress, image(image, OrderExtras.NONE))
            .withRequestIds(imageOfCancelId(image, progress.closeReason(), ""), "");
    }

    private static String imageOfCancelId(final ModelSerializer image, final CloseReason reason, final String known)
    {
        return image.isSince(11) && CloseReason.REDUCED_TO_FILLED == reason ? image.text(known) : "";
    }

    private static OrderExtras image(final ModelSerializer image, final OrderExtras known)
    {
        if (!image.isSince(7) || !image.value(OrderExtras.NONE != known && !OrderExtras.NONE.equals(known)))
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

    /** Writing is separate from reading here, so that it allocates nothing. It runs for every execution report. */
    private static void writeTerms(final ModelSerializer image, final OrderView order)
    {
        image.value(order.orderId());
        image.value(order.accountId());
        image.value(order.instrumentId());
        image.bytes(order.clientOrderIdBytes());
        image.value(order.price());
        image.value(order.quantity());
        image.value(order.quoteQuantity());
        image.value(order.stopPrice());
        image.value(order.displayQuantity());
        image.value(order.expireTimeNs());
        image.code(order.side().value());
        image.code(order.orderType().value());
        image.code(order.timeInForce().value());
        image.code(order.selfTradePrevention().value());
        image.value(order.createTimeNs());
        image.value(order.replacedOrderId());
    }

    private static OrderTerms readTerms(final ModelSerializer image)
    {
        return new OrderTerms(
            image.value(0L), image.value(0L), image.value(0), image.text(""), image.value(0L), image.value(0L),
            image.value(0L), image.value(0L), image.value(0L), image.value(0L), Side.get(image.code(NO_CODE)),
            OrderType.get(image.code(NO_CODE)), TimeInForce.get(image.code(NO_CODE)),
            SelfTradePrevention.get(image.code(NO_CODE)), image.value(0L), image.value(0L));
    }

    private static void writeProgress(final ModelSerializer image, final OrderView order)
    {
        image.value(order.leavesQuantity());
        image.value(order.displayedQuantity());
        image.value(order.cumQuantity());
        image.value(order.cumQuoteAmount());
        image.value(order.workingTimeNs());
        image.value(order.updateTimeNs());
        image.value(order.updateEventSeq());
        image.code(order.status().value());
        image.code(order.closeReason().value());
        image.value(order.isOpen());
        image.value(order.orderListId());
        if (image.isSince(2))
        {
            image.value(order.trailingDelta());
        }
        if (image.isSince(5))
        {
            image.value(order.trailingTimeNs());
        }
    }

    private static OrderProgress readProgress(final ModelSerializer image)
    {
        return new OrderProgress(
            image.value(0L), image.value(0L), image.value(0L), image.value(0L), image.value(0L), image.value(0L),
            image.value(0L), OrderStatus.get(image.code(NO_CODE)), CloseReason.get(image.code(NO_CODE)),
            image.value(false), image.value(0L), image.isSince(2) ? image.value(0) : 0,
            image.isSince(5) ? image.value(0L) : OrderInfo.NONE);
    }
}
