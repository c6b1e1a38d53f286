package io.lockstep.gateway.report;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.json.Json;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.CloseReasons;
import io.lockstep.sbe.ReplacementTrailer;
import io.lockstep.sbe.client.BalanceReportEncoder;
import io.lockstep.sbe.client.ExecutionReportEncoder;
import io.lockstep.sbe.client.PublicIdReportEncoder;
import io.lockstep.sbe.client.ReplayEndEncoder;
import io.lockstep.sbe.client.ReplayEntryEncoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderStatus;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;
import java.util.Map;

/**
 * Encodes the messages of one replay, each behind the session header that a client expects on its egress channel. An
 * ExecutionReport has the bytes of the unsolicited one that the leader sent. Not thread-safe.
 */
final class ReplayEncoder
{
    static final int ENTRY_OFFSET =
        AeronCluster.SESSION_HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + ReplayEntryEncoder.BLOCK_LENGTH;
    /** So that a message fits one datagram. */
    static final int MAX_BALANCES = 32;

    private static final long NULL = OrderInfo.NONE;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ExecutionReportEncoder report = new ExecutionReportEncoder();
    private final long correlationId;

    ReplayEncoder(final long clusterSessionId, final long correlationId)
    {
        this.correlationId = correlationId;
        new SessionMessageHeaderEncoder()
            .wrapAndApplyHeader(buffer, 0, new io.aeron.cluster.codecs.MessageHeaderEncoder())
            .clusterSessionId(clusterSessionId);
        new ReplayEntryEncoder().wrapAndApplyHeader(buffer, AeronCluster.SESSION_HEADER_LENGTH, header)
            .correlationId(correlationId);
    }

    byte[] report(final ChangeReport stored)
    {
        final OrderView order = (OrderView)stored.order();
        final AccountTrade fill = stored.fill();
        begin(order, stored.accountSeq(), stored.eventSeq(), order.updateTimeNs()).execType(execTypeOf(stored));
        if (OrderChange.DECREMENTED == stored.change())
        {
            report.closeReason(CloseReason.SELF_TRADE);
        }
        if (null != fill)
        {
            report.tradeId(fill.trade().tradeId())
                .lastPrice(fill.trade().price())
                .lastQuantity(fill.trade().quantity())
                .lastQuoteAmount(fill.trade().quoteAmount())
                .feeAmount(fill.fee())
                .feeAssetId(fill.feeAssetId())
                .isMaker(fill.isMaker() ? Bool.TRUE : Bool.FALSE);
        }
        if (NULL == stored.replacedOrderId())
        {
            return bytes(report.limit());
        }
        header.blockLength(ExecutionReportEncoder.BLOCK_LENGTH + ReplacementTrailer.LENGTH);
        ReplacementTrailer.write(buffer, report.limit(), stored.replacedOrderId());
        return bytes(report.limit() + ReplacementTrailer.LENGTH);
    }

    private static ExecType execTypeOf(final ChangeReport stored)
    {
        return null != stored.fill() ? ExecType.TRADE : switch (stored.change())
        {
            case ACCEPTED -> stored.isReplacement() ? ExecType.REPLACED : ExecType.NEW;
            case TRIGGERED -> ExecType.TRIGGERED;
            case AMENDED, DECREMENTED -> ExecType.REPLACED;
            case COMPLETED, ENDED ->
                OrderStatus.CANCELED == stored.order().status() ? ExecType.CANCELED : ExecType.EXPIRED;
        };
    }

    byte[] status(final OrderView order, final AccountSnapshot snapshot)
    {
        return bytes(begin(order, snapshot.accountSeq(), snapshot.eventSeq(), snapshot.timeNs())
            .execType(ExecType.STATUS).limit());
    }

    private ExecutionReportEncoder begin(
        final OrderView order, final long accountSeq, final long eventSeq, final long timeNs)
    {
        return report.wrapAndApplyHeader(buffer, ENTRY_OFFSET, header)
            .correlationId(NULL).eventSeq(eventSeq).accountSeq(accountSeq).clusterTimeNs(timeNs)
            .accountId(order.accountId()).orderId(order.orderId()).clientOrderId(order.clientOrderId())
            .instrumentId(order.instrumentId()).createTimeNs(order.createTimeNs())
            .side(order.side()).orderType(order.orderType()).timeInForce(order.timeInForce())
            .price(order.price()).quantity(order.quantity()).quoteQuantity(order.quoteQuantity())
            .cumQuantity(order.cumQuantity()).cumQuoteAmount(order.cumQuoteAmount())
            .leavesQuantity(order.isOpen() ? order.progress().leavesQuantity() : 0)
            .orderStatus(order.status())
            .closeReason(CloseReasons.reported(order.closeReason()))
            .tradeId(NULL).lastPrice(NULL).lastQuantity(NULL).lastQuoteAmount(NULL)
            .feeAmount(NULL).feeAssetId(ExecutionReportEncoder.feeAssetIdNullValue())
            .isMaker(Bool.FALSE).lastOfCommand(Bool.FALSE).duplicate(Bool.FALSE);
    }

    /** Up to {@link #MAX_BALANCES} from an index on. */
    byte[] balances(final AccountSnapshot snapshot, final int fromIndex)
    {
        final int toIndex = Math.min(fromIndex + MAX_BALANCES, snapshot.balances().size());
        final BalanceReportEncoder part = new BalanceReportEncoder().wrapAndApplyHeader(buffer, ENTRY_OFFSET, header)
            .correlationId(correlationId)
            .accountId(snapshot.accountId())
            .asOfEventSeq(snapshot.eventSeq())
            .accountStatus(snapshot.status())
            .lastOfCommand(toIndex == snapshot.balances().size() ? Bool.TRUE : Bool.FALSE);
        final BalanceReportEncoder.BalancesEncoder group = part.balancesCount(toIndex - fromIndex);
        snapshot.balances().subList(fromIndex, toIndex).forEach((balance) -> group.next()
            .available(balance.available()).held(balance.held()).version(balance.version()).assetId(balance.assetId()));
        return bytes(part.limit());
    }

    /** It must be the last message. */
    byte[] end(final ReplayStatus status, final long accountSeq, final long entryCount)
    {
        return bytes(new ReplayEndEncoder().wrapAndApplyHeader(buffer, AeronCluster.SESSION_HEADER_LENGTH, header)
            .correlationId(correlationId).accountSeq(accountSeq).entryCount(entryCount).status(status).limit());
    }

    /** @param json the feed's answer, or null if there is none. */
    byte[] publicId(final ReplayQuery query, final String json)
    {
        final PublicIdReportEncoder answer = new PublicIdReportEncoder()
            .wrapAndApplyHeader(buffer, AeronCluster.SESSION_HEADER_LENGTH, header).correlationId(correlationId)
            .accountId(query.accountId()).orderId(query.afterAccountSeq()).publicOrderId(-1)
            .status(null == json ? ReplayStatus.UNAVAILABLE : ReplayStatus.COMPLETE);
        if (null != json)
        {
            final Map<String, Object> fields = Json.asObject(Json.parse(json));
            answer.publicOrderId(Json.number(fields.get("publicOrderId")))
                .feedSessionId(Long.parseLong((String)fields.get("sessionId")))
                .feedSequence(Json.number(fields.get("sequence")));
        }
        return bytes(answer.limit());
    }

    private byte[] bytes(final int length)
    {
        return Arrays.copyOf(buffer.byteArray(), length);
    }
}
