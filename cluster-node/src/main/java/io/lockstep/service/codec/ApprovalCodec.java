package io.lockstep.service.codec;

import io.lockstep.core.Approval;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ApprovalStatus;
import io.lockstep.sbe.common.ApprovalDecoder;
import io.lockstep.sbe.common.ApprovalEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Copies an approval between the core and the composite that events and snapshots share. Allocates nothing. */
public final class ApprovalCodec
{
    private ApprovalCodec()
    {
    }

    public static void put(final ApprovalEncoder target, final Approval approval)
    {
        target.approvalId(approval.approvalId)
            .accountId(approval.accountId)
            .amount(approval.amount)
            .withdrawalsAbove(approval.withdrawalsAbove)
            .requestTimeNs(approval.requestTimeNs)
            .expireTimeNs(approval.expireTimeNs)
            .assetId(approval.assetId)
            .kind(io.lockstep.sbe.common.ApprovalKind.get((short)approval.kind.code()))
            .status(io.lockstep.sbe.common.ApprovalStatus.get((short)approval.status.code()))
            .reserved(0);
        final MutableDirectBuffer buffer = target.buffer();
        AsciiFields.put(buffer, target.offset() + ApprovalEncoder.transferIdEncodingOffset(), approval.transferId);
        AsciiFields.put(buffer, target.offset() + ApprovalEncoder.noteEncodingOffset(), approval.note);
        AsciiFields.put(buffer, target.offset() + ApprovalEncoder.requestedByEncodingOffset(), approval.requestedBy);
        final int reason = target.offset() + ApprovalEncoder.reasonEncodingOffset();
        for (int i = 0; i < approval.reason.length; i++)
        {
            buffer.putLong(reason + i * Long.BYTES, approval.reason[i], LITTLE_ENDIAN);
        }
    }

    public static void get(final ApprovalDecoder source, final Approval approval)
    {
        approval.approvalId = source.approvalId();
        approval.accountId = source.accountId();
        approval.amount = source.amount();
        approval.withdrawalsAbove = source.withdrawalsAbove();
        approval.requestTimeNs = source.requestTimeNs();
        approval.expireTimeNs = source.expireTimeNs();
        approval.assetId = source.assetId();
        approval.kind = ApprovalKind.of(source.kindRaw());
        approval.status = ApprovalStatus.of(source.statusRaw());
        final DirectBuffer buffer = source.buffer();
        AsciiFields.get(buffer, source.offset() + ApprovalDecoder.transferIdEncodingOffset(), approval.transferId);
        AsciiFields.get(buffer, source.offset() + ApprovalDecoder.noteEncodingOffset(), approval.note);
        AsciiFields.get(buffer, source.offset() + ApprovalDecoder.requestedByEncodingOffset(), approval.requestedBy);
        final int reason = source.offset() + ApprovalDecoder.reasonEncodingOffset();
        for (int i = 0; i < approval.reason.length; i++)
        {
            approval.reason[i] = buffer.getLong(reason + i * Long.BYTES, LITTLE_ENDIAN);
        }
    }
}
