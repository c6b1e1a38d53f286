package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.sbe.common.ApprovalDecoder;
import io.lockstep.sbe.common.ApprovalKind;
import io.lockstep.sbe.common.ApprovalStatus;
import io.lockstep.sbe.event.ApprovalChangedDecoder;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A command that needs a second person, with the fields of the SBE event {@code ApprovalChanged}. */
public record ApprovalView(
    long approvalId,
    ApprovalKind kind,
    ApprovalStatus status,
    long accountId,
    int assetId,
    long amount,
    long withdrawalsAbove,
    long requestTimeNs,
    long expireTimeNs,
    String transferId,
    String note,
    String requestedBy,
    String reason,
    long toAccountId,
    long depositsAbove,
    long transfersAbove)
{
    private static final long ABSENT = ApprovalChangedDecoder.toAccountIdNullValue();

    static final ApprovalView NONE = new ApprovalView(
        0, ApprovalKind.NULL_VAL, ApprovalStatus.NULL_VAL, 0, 0, 0, 0, 0, 0, "", "", "", "", 0, 0, 0);

    static ApprovalView of(final ApprovalDecoder approval)
    {
        return new ApprovalView(
            approval.approvalId(), approval.kind(), approval.status(), approval.accountId(), approval.assetId(),
            approval.amount(), approval.withdrawalsAbove(), approval.requestTimeNs(), approval.expireTimeNs(),
            approval.transferId(), approval.note(), approval.requestedBy(), approval.reason(), ABSENT, ABSENT, ABSENT);
    }

    ApprovalView with(final long payee, final long deposits, final long transfers)
    {
        return new ApprovalView(
            approvalId, kind, status, accountId, assetId, amount, withdrawalsAbove, requestTimeNs, expireTimeNs,
            transferId, note, requestedBy, reason, payee, deposits, transfers);
    }

    /**
     * Checks expiry by the clock, because the cluster reports a timeout only when it processes its next approval
     * command.
     */
    public boolean hasExpired(final long nowNs)
    {
        return ApprovalDecoder.expireTimeNsNullValue() != expireTimeNs && expireTimeNs <= nowNs;
    }

    ApprovalView image(final ModelSerializer image)
    {
        final ApprovalView view = new ApprovalView(
            image.value(approvalId), ApprovalKind.get(image.code(kind.value())),
            ApprovalStatus.get(image.code(status.value())), image.value(accountId), image.value(assetId),
            image.value(amount), image.value(withdrawalsAbove), image.value(requestTimeNs), image.value(expireTimeNs),
            image.text(transferId), image.text(note), image.text(requestedBy), imageOfUtf8(image, reason), ABSENT,
            ABSENT, ABSENT);
        return !image.isSince(ModelSerializer.SINCE_SITES) ? view :
            view.with(image.value(toAccountId), image.value(depositsAbove), image.value(transfersAbove));
    }

    private static String imageOfUtf8(final ModelSerializer image, final String text)
    {
        final String ascii = image.text(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        return new String(Base64.getDecoder().decode(ascii), StandardCharsets.UTF_8);
    }
}
