package io.lockstep.settlement.loss;

import io.lockstep.client.event.LegType;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.AccountChangedEncoder;
import io.lockstep.sbe.event.AccountCreatedEncoder;
import io.lockstep.sbe.event.AssetCreatedEncoder;
import io.lockstep.sbe.event.BalanceChangedEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.sbe.event.FeesChangedEncoder;
import io.lockstep.sbe.event.InstrumentCreatedEncoder;
import io.lockstep.sbe.event.InstrumentStatusChangedEncoder;
import io.lockstep.sbe.event.OrderAcceptedEncoder;
import io.lockstep.sbe.event.OrderClosedEncoder;
import io.lockstep.sbe.event.OrderMovedEncoder;
import io.lockstep.sbe.event.TradeEncoder;
import io.lockstep.settlement.verify.Fields;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Encodes rows as the events that wrote them, so that the record has one reader for all sources. A field that the row
 * lacks is 0, and so is the chain hash. Single-threaded.
 */
final class RowEventEncoder
{
    private static final Map<String, BalanceReason> REASONS = Map.of(
        LegType.DEPOSIT.word(), BalanceReason.DEPOSIT,
        LegType.WITHDRAWAL.word(), BalanceReason.WITHDRAWAL,
        LegType.WITHDRAWAL_HOLD.word(), BalanceReason.WITHDRAWAL_HOLD,
        LegType.WITHDRAWAL_SETTLE.word(), BalanceReason.WITHDRAWAL_SETTLE,
        LegType.WITHDRAWAL_RELEASE.word(), BalanceReason.WITHDRAWAL_RELEASE,
        LegType.TRANSFER_OUT.word(), BalanceReason.TRANSFER_OUT,
        LegType.TRANSFER_IN.word(), BalanceReason.TRANSFER_IN,
        LegType.ADJUSTMENT.word(), BalanceReason.ADJUSTMENT);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[EventStream.MAX_EVENT_LENGTH]);
    private final Consumer<byte[]> target;

    RowEventEncoder(final Consumer<byte[]> target)
    {
        this.target = target;
    }

    void assetCreated(final long eventSeq, final Fields row)
    {
        new AssetCreatedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .assetId(integer(row, "asset_id")).scale(integer(row, "scale")).code(row.text("code"));
        emit(eventSeq, Fields.MISSING);
    }

    void instrumentCreated(final long eventSeq, final Fields row)
    {
        new InstrumentCreatedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instrumentId(integer(row, "instrument_id")).symbol(row.text("symbol"))
            .baseAssetId(integer(row, "base_asset_id")).quoteAssetId(integer(row, "quote_asset_id"))
            .priceScale((short)integer(row, "price_scale")).quantityScale((short)integer(row, "quantity_scale"))
            .tickSize(row.number("tick_size")).lotSize(row.number("lot_size"))
            .minQuantity(row.number("min_quantity")).maxQuantity(row.number("max_quantity"));
        emit(eventSeq, Fields.MISSING);
    }

    void accountCreated(final long eventSeq, final Fields row)
    {
        new AccountCreatedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .accountId(row.number("user_id")).feeGroupId(integer(row, "fee_group_id"))
            .accountStatus(AccountStatus.ACTIVE);
        emit(eventSeq, row.number("created_at"));
    }

    /** The row does not show whether the instrument's status or its fees changed, so an event is emitted for both. */
    void instrumentChanged(final Fields row)
    {
        final InstrumentStatus status = InstrumentStatus.valueOf(row.text("status"));
        new FeesChangedEncoder().wrapAndApplyHeader(buffer, 0, header).instrumentId(integer(row, "instrument_id"))
            .makerFeePpm(integer(row, "maker_fee_ppm")).takerFeePpm(integer(row, "taker_fee_ppm"));
        emit(row, "updated_at");
        new InstrumentStatusChangedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instrumentId(integer(row, "instrument_id")).oldStatus(status).instrumentStatus(status);
        emit(row, "updated_at");
    }

    void accountChanged(final Fields row)
    {
        new AccountChangedEncoder().wrapAndApplyHeader(buffer, 0, header).accountId(row.number("user_id"))
            .feeGroupId(integer(row, "fee_group_id")).accountStatus(AccountStatus.valueOf(row.text("status")));
        emit(row, "updated_at");
    }

    void feesChanged(final Fields row)
    {
        final int instrumentId = integer(row, "instrument_id");
        new FeesChangedEncoder().wrapAndApplyHeader(buffer, 0, header).feeGroupId(integer(row, "fee_group_id"))
            .instrumentId(0 == instrumentId ? FeesChangedEncoder.instrumentIdNullValue() : instrumentId)
            .makerFeePpm(integer(row, "maker_fee_ppm")).takerFeePpm(integer(row, "taker_fee_ppm"));
        emit(row, "updated_at");
    }

    void orderChanged(final Fields row)
    {
        final long orderId = row.number("order_id");
        final long accountId = row.number("user_id");
        final int instrumentId = integer(row, "instrument_id");
        switch (row.text("event_type"))
        {
            case "ACCEPTED", "PENDING" -> new OrderAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .orderId(orderId).accountId(accountId).instrumentId(instrumentId)
                .clientOrderId(row.text("client_order_id")).side(Side.valueOf(row.text("side")))
                .price(row.number("price")).quantity(row.number("quantity"));
            case "CLOSED" -> new OrderClosedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .orderId(orderId).accountId(accountId).instrumentId(instrumentId)
                .side(Side.valueOf(row.text("side"))).orderStatus(OrderStatus.valueOf(row.text("status")))
                .price(row.number("price")).leavesQuantity(row.number("leaves_quantity"));
            default -> new OrderMovedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .orderId(orderId).accountId(accountId).instrumentId(instrumentId).price(row.number("price"));
        }
        emit(row, "created_at");
    }

    void trade(final Fields row)
    {
        new TradeEncoder().wrapAndApplyHeader(buffer, 0, header)
            .tradeId(row.number("trade_id")).instrumentId(integer(row, "instrument_id"))
            .price(row.number("price")).quantity(row.number("quantity"))
            .baseAmount(row.number("base_amount")).quoteAmount(row.number("quote_amount"))
            .baseAssetId(integer(row, "base_asset_id")).quoteAssetId(integer(row, "quote_asset_id"))
            .buyerOrderId(row.number("buy_order_id")).sellerOrderId(row.number("sell_order_id"))
            .buyerAccountId(row.number("buyer_user_id")).sellerAccountId(row.number("seller_user_id"))
            .buyerFee(row.number("buyer_fee")).sellerFee(row.number("seller_fee"))
            .takerSide(Side.valueOf(row.text("taker_side")))
            .auction(1 == row.number("auction") ? Bool.TRUE : Bool.FALSE);
        emit(row.number("output_sequence"), row.number("settled_at"));
    }

    /** Ignores the legs of orders and trades. */
    void balanceChanged(final Fields row)
    {
        final BalanceReason reason = REASONS.get(row.text("event_type"));
        if (null != reason)
        {
            new BalanceChangedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(row.number("user_id")).assetId(integer(row, "asset_id")).reason(reason)
                .availableDelta(row.number("delta_avail")).heldDelta(row.number("delta_frozen"))
                .counterpartyAccountId(row.number("counterparty_user_id"))
                .transferId(row.text("ref_id")).note(row.text("note"))
                .siteEpoch(BalanceChangedEncoder.siteEpochNullValue())
                .balance().available(row.number("avail"));
            emit(row, "created_at");
        }
    }

    private static int integer(final Fields row, final String column)
    {
        return (int)row.number(column);
    }

    private void emit(final Fields row, final String timeColumn)
    {
        emit(row.number("event_seq"), row.number(timeColumn));
    }

    private void emit(final long eventSeq, final long timeMs)
    {
        new EventHeaderEncoder().wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH).eventSeq(eventSeq)
            .clusterTimeNs(Fields.MISSING == timeMs ? 0 : TimeUnit.MILLISECONDS.toNanos(timeMs))
            .lastOfCommand((short)1);
        // A row has none of the appended fields.
        new MessageHeaderEncoder().wrap(buffer, 0).version(0);
        final int length =
            MessageHeaderEncoder.ENCODED_LENGTH + new MessageHeaderDecoder().wrap(buffer, 0).blockLength();
        target.accept(Arrays.copyOf(buffer.byteArray(), length));
        buffer.setMemory(0, length, (byte)0);
    }
}
