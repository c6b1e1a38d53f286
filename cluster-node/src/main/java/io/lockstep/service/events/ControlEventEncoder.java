package io.lockstep.service.events;

import io.lockstep.core.Approval;
import io.lockstep.core.ApprovalRule;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SiteChange;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.event.ApiKeyChangedEncoder;
import io.lockstep.sbe.event.ApiKeyRevokedEncoder;
import io.lockstep.sbe.event.ApprovalChangedEncoder;
import io.lockstep.sbe.event.ApprovalRuleChangedEncoder;
import io.lockstep.sbe.event.ClosureChangedEncoder;
import io.lockstep.sbe.event.ListenKeyChangedEncoder;
import io.lockstep.service.codec.ApprovalCodec;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.codec.SealedFields;
import org.agrona.sbe.MessageEncoderFlyweight;

/** The part of {@link EventEncoder} for closures, sites, approvals and API keys. */
abstract class ControlEventEncoder implements ExchangeEvents
{
    final EventPublisher events;
    private final ClosureChangedEncoder closureChanged = new ClosureChangedEncoder();
    private final ApprovalRuleChangedEncoder approvalRuleChanged = new ApprovalRuleChangedEncoder();
    private final ApprovalChangedEncoder approvalChanged = new ApprovalChangedEncoder();
    private final ApiKeyChangedEncoder apiKeyChanged = new ApiKeyChangedEncoder();
    private final ApiKeyRevokedEncoder apiKeyRevoked = new ApiKeyRevokedEncoder();
    private final ListenKeyChangedEncoder listenKeyChanged = new ListenKeyChangedEncoder();

    ControlEventEncoder(final EventPublisher events)
    {
        this.events = events;
    }

    /** Opens an event for an SBE encoder. Returns the offset of its body in the publisher's buffer. */
    final int openInBuffer(final int templateId, final int blockLength)
    {
        events.open(templateId, blockLength);
        return EventPublisher.BODY_OFFSET;
    }

    /** Opens an event with or without its fields of schema version 1, and returns the offset of its body. */
    final int open(final MessageEncoderFlyweight event, final int hashOffset, final boolean isExtended)
    {
        if (!isExtended)
        {
            return openInBuffer(event.sbeTemplateId(), hashOffset + EventChain.HASH_LENGTH);
        }
        events.openExtended(event.sbeTemplateId(), 1, event.sbeBlockLength(), hashOffset);
        return EventPublisher.BODY_OFFSET;
    }

    @Override
    public void onClosureChanged(final ClosureReason reason, final long idFloor, final long lastTradeId)
    {
        putClosure(reason, idFloor, lastTradeId, false);
    }

    private ClosureChangedEncoder putClosure(
        final ClosureReason reason, final long idFloor, final long lastTradeId, final boolean isExtended)
    {
        final int body = open(closureChanged, ClosureChangedEncoder.chainHashEncodingOffset(), isExtended);
        return closureChanged.wrap(events.buffer(), body)
            .idFloor(idFloor)
            .lastTradeId(lastTradeId)
            .reason(io.lockstep.sbe.common.ClosureReason.get((short)reason.code()))
            .reserved1((short)0)
            .reserved2(0)
            .reserved3(0);
    }

    @Override
    public void onSiteChanged(
        final SiteChange change, final long epoch, final long accountId, final RequestId transferId,
        final ClosureReason closure, final long lastTradeId)
    {
        putClosure(closure, 0, lastTradeId, true)
            .siteEpoch(epoch)
            .accountId(accountId)
            .siteChange(io.lockstep.sbe.common.SiteChange.get((short)change.code()));
        AsciiFields.put(
            events.buffer(), EventPublisher.BODY_OFFSET + ClosureChangedEncoder.transferIdEncodingOffset(), transferId);
    }

    @Override
    public void onApprovalRuleChanged(final int assetId, final ApprovalRule rule)
    {
        final int body = open(
            approvalRuleChanged, ApprovalRuleChangedEncoder.chainHashEncodingOffset(), rule.hasTransferRule());
        approvalRuleChanged.wrap(events.buffer(), body)
            .adjustmentsAbove(rule.adjustmentsAbove)
            .withdrawalsAbove(rule.withdrawalsAbove)
            .assetId(assetId)
            .reserved(0);
        if (rule.hasTransferRule())
        {
            approvalRuleChanged.depositsAbove(rule.depositsAbove).transfersAbove(rule.transfersAbove);
        }
    }

    @Override
    public void onApprovalChanged(final Approval approval)
    {
        final int body = open(approvalChanged, ApprovalChangedEncoder.chainHashEncodingOffset(), approval.isExtended());
        approvalChanged.wrap(events.buffer(), body);
        ApprovalCodec.put(approvalChanged.approval(), approval);
        if (approval.isExtended())
        {
            approvalChanged.toAccountId(approval.toAccountId)
                .depositsAbove(approval.depositsAbove).transfersAbove(approval.transfersAbove);
        }
    }

    @Override
    public void onApiKeyChanged(final ApiKeyState key, final ApiKeyAction action)
    {
        final int body = openInBuffer(ApiKeyChangedEncoder.TEMPLATE_ID, ApiKeyChangedEncoder.BLOCK_LENGTH);
        apiKeyChanged.wrap(events.buffer(), body)
            .digestHigh(key.digestHigh)
            .digestLow(key.digestLow)
            .accountId(key.accountId)
            .keyVersion(key.version)
            .issuedTimeNs(key.issuedTimeNs)
            .permissions(key.permissions)
            .sealedBytes(key.sealedLength)
            .action(io.lockstep.sbe.common.ApiKeyAction.get((short)action.code()))
            .reserved((short)0);
        AsciiFields.put(events.buffer(), body + ApiKeyChangedEncoder.nameEncodingOffset(), key.name);
        AsciiFields.put(events.buffer(), body + ApiKeyChangedEncoder.issuedByEncodingOffset(), key.issuedBy);
        SealedFields.put(
            events.buffer(), body + ApiKeyChangedEncoder.sealedKeyEncodingOffset(),
            ApiKeyChangedEncoder.sealedKeyLength(), key);
    }

    @Override
    public void onApiKeyRevoked(final ApiKeyState key)
    {
        final int body = openInBuffer(ApiKeyRevokedEncoder.TEMPLATE_ID, ApiKeyRevokedEncoder.BLOCK_LENGTH);
        apiKeyRevoked.wrap(events.buffer(), body)
            .digestHigh(key.digestHigh)
            .digestLow(key.digestLow)
            .accountId(key.accountId);
        AsciiFields.put(events.buffer(), body + ApiKeyRevokedEncoder.nameEncodingOffset(), key.name);
    }

    @Override
    public void onListenKeyChanged(final ApiKeyState key)
    {
        final int body = openInBuffer(ListenKeyChangedEncoder.TEMPLATE_ID, ListenKeyChangedEncoder.BLOCK_LENGTH);
        listenKeyChanged.wrap(events.buffer(), body)
            .digestHigh(key.digestHigh)
            .digestLow(key.digestLow)
            .openedTimeNs(key.listenOpenedTimeNs)
            .expireTimeNs(key.listenExpireTimeNs);
    }
}
