package io.lockstep.service;

import io.lockstep.core.ubs.UBSCore;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.client.AdjustBalanceEncoder;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.BeginEpochEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.ClaimRestoreEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.DecideApprovalEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.IdempotentCommandEncoder;
import io.lockstep.sbe.client.OpenExchangeEncoder;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.client.RevokeApiKeyEncoder;
import io.lockstep.sbe.client.SetApprovalRuleEncoder;
import io.lockstep.sbe.client.SetPayoutFenceEncoder;
import io.lockstep.sbe.client.SiteReportDecoder;
import io.lockstep.sbe.client.TransferEncoder;
import io.lockstep.sbe.client.UnlockKeysEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.ApprovalDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.event.ApprovalChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotTaker;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A funded exchange, and the commands for closures and approvals. Each encoding method returns a length. */
final class ControlFixture
{
    static final long CUSTOMER = 1002;
    static final int USDT = 2;
    static final long NONE = Long.MIN_VALUE;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    ServiceFixture service;
    final ConnectedSession gateway;
    final ConnectedSession operator;
    final ConnectedSession node;
    private long correlationId = 1;

    ControlFixture()
    {
        this(FeatureLevel.LATEST);
    }

    ControlFixture(final int featureLevel)
    {
        service = new ServiceFixture().atLevel(featureLevel).startEmpty().setUp();
        gateway = service.trader("gateway", "GATEWAY,CASHIER,ADMIN", "");
        operator = service.trader("operator", "ADMIN,CASHIER", "");
        node = service.trader("node", "ADMIN,NODE", "");
        service.buffer.checkLimit(4_096);
    }

    /** Sends the encoded command under a new correlation id. */
    RejectCode send(final ConnectedSession from, final int length)
    {
        service.buffer.putLong(HEADER, ++correlationId, ByteOrder.LITTLE_ENDIAN);
        final DirectBuffer reply = service.send(from, length);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return CommandResultDecoder.TEMPLATE_ID == header.wrap(reply, 0).templateId() ?
            new CommandResultDecoder().wrapAndApplyHeader(reply, 0, header).code() : RejectCode.NONE;
    }

    RejectCode send(final int length)
    {
        return send(gateway, length);
    }

    /** Sends the encoded command through the gateway, for an API key. */
    RejectCode as(final String name, final int length)
    {
        return send(gateway, attributed(name, "month's end", length));
    }

    RejectCode correct(final int length)
    {
        return send(operator, attributed("root", "restore: lost", length));
    }

    int attributed(final String name, final String reason, final int length)
    {
        service.buffer.putLong(HEADER, correlationId + 1, ByteOrder.LITTLE_ENDIAN);
        final byte[] command = new byte[length];
        service.buffer.getBytes(0, command);
        new AttributedCommandEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .requestedBy(name).reason(reason);
        service.buffer.putBytes(HEADER + AttributedCommandEncoder.BLOCK_LENGTH, command);
        return HEADER + AttributedCommandEncoder.BLOCK_LENGTH + length;
    }

    int keyed(final long key, final long requestTimeNs, final int length)
    {
        final byte[] command = new byte[length];
        service.buffer.getBytes(0, command);
        new IdempotentCommandEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .keyHigh(key).keyLow(key).requestTimeNs(requestTimeNs).clientOrderIdReuse(ClientOrderIdReuse.AS_COMMAND);
        service.buffer.putBytes(HEADER + IdempotentCommandEncoder.BLOCK_LENGTH, command);
        return HEADER + IdempotentCommandEncoder.BLOCK_LENGTH + length;
    }

    /** The payout states and result codes that the last log entry has sent. */
    String told()
    {
        final StringJoiner words = new StringJoiner(" ");
        for (final DirectBuffer reply : service.egress.replies)
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
            if (SiteReportDecoder.TEMPLATE_ID == header.templateId())
            {
                final SiteReportDecoder report = new SiteReportDecoder().wrapAndApplyHeader(reply, 0, header);
                assertEquals(service.core.site().epoch, report.siteEpoch());
                words.add("site:" + report.payoutState());
            }
            else if (CommandResultDecoder.TEMPLATE_ID == header.templateId())
            {
                words.add(new CommandResultDecoder().wrapAndApplyHeader(reply, 0, header).code().name());
            }
        }
        return words.toString();
    }

    String told(final int length)
    {
        send(operator, length);
        return told();
    }

    /** Does what the preparation of a backup does. */
    void restore(final RestoreToken token)
    {
        assertEquals(RejectCode.NONE, send(node, close(ClosureReason.RESTORE, 0)));
        assertEquals(RejectCode.NONE, send(node, new BeginEpochEncoder()
            .wrapAndApplyHeader(service.buffer, 0, service.header).tokenDigest(token.digest()).limit()));
    }

    /** Leaves the operator free to correct. */
    void restoreAndClaim()
    {
        final RestoreToken token = RestoreToken.random();
        restore(token);
        assertEquals(RejectCode.NONE, send(operator, claim(token)));
        send(operator, new UnlockKeysEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).limit());
    }

    int claim(final RestoreToken token)
    {
        return new ClaimRestoreEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .tokenHigh(token.high()).tokenLow(token.low()).limit();
    }

    int fence(final boolean isFenced)
    {
        return new SetPayoutFenceEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .fenced(isFenced ? Bool.TRUE : Bool.FALSE).limit();
    }

    private long nowNs()
    {
        return service.core.nowNs();
    }

    int close(final ClosureReason reason, final long idFloor)
    {
        new CloseExchangeEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .reason(reason).idFloor(idFloor);
        return HEADER + CloseExchangeEncoder.BLOCK_LENGTH;
    }

    int open()
    {
        new OpenExchangeEncoder().wrapAndApplyHeader(service.buffer, 0, service.header);
        return HEADER + OpenExchangeEncoder.BLOCK_LENGTH;
    }

    int rule(final long adjustmentsAbove, final long withdrawalsAbove)
    {
        new SetApprovalRuleEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .assetId(USDT).adjustmentsAbove(adjustmentsAbove).withdrawalsAbove(withdrawalsAbove);
        return HEADER + SetApprovalRuleEncoder.BLOCK_LENGTH;
    }

    int decide(final long approvalId, final boolean isApproved)
    {
        new DecideApprovalEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .approvalId(approvalId).approve(isApproved ? Bool.TRUE : Bool.FALSE);
        return HEADER + DecideApprovalEncoder.BLOCK_LENGTH;
    }

    int withdraw(final long amount, final String transferId)
    {
        new WithdrawEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(CUSTOMER).assetId(USDT).amount(amount).transferId(transferId).requestTimeNs(nowNs());
        return HEADER + WithdrawEncoder.BLOCK_LENGTH;
    }

    int hold(final long amount, final String transferId)
    {
        new HoldWithdrawalEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(CUSTOMER).assetId(USDT).amount(amount).transferId(transferId).requestTimeNs(nowNs());
        return HEADER + HoldWithdrawalEncoder.BLOCK_LENGTH;
    }

    int complete(final String transferId, final boolean isSettled)
    {
        new CompleteWithdrawalEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(CUSTOMER).transferId(transferId).settle(isSettled ? Bool.TRUE : Bool.FALSE)
            .requestTimeNs(nowNs());
        return HEADER + CompleteWithdrawalEncoder.BLOCK_LENGTH;
    }

    int transfer(final long amount, final String transferId)
    {
        new TransferEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(CUSTOMER).toAccountId(1001).assetId(USDT).amount(amount).transferId(transferId)
            .requestTimeNs(nowNs());
        return HEADER + TransferEncoder.BLOCK_LENGTH;
    }

    int adjust(final long amount, final String transferId)
    {
        new AdjustBalanceEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(CUSTOMER).assetId(USDT).amount(amount).transferId(transferId).note("ticket-7")
            .requestTimeNs(nowNs());
        return HEADER + AdjustBalanceEncoder.BLOCK_LENGTH;
    }

    int cancel(final long accountId, final String clientOrderId)
    {
        new CancelOrderEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .accountId(accountId).orderId(NONE).instrumentId(1).origClientOrderId(clientOrderId).requestTimeNs(nowNs());
        return HEADER + CancelOrderEncoder.BLOCK_LENGTH;
    }

    /** Creates a key, or rotates it from a version. Its digest derives from its name. */
    int putKey(final String name, final int permissions, final long version)
    {
        service.buffer.setMemory(0, HEADER + PutApiKeyEncoder.BLOCK_LENGTH, (byte)0);
        new PutApiKeyEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .digestHigh(name.hashCode()).digestLow(1).name(name).permissions(permissions).sealedBytes(8)
            .keyVersion(version).action(0 == version ? ApiKeyAction.CREATE : ApiKeyAction.ROTATE);
        return HEADER + PutApiKeyEncoder.BLOCK_LENGTH;
    }

    int revokeKey(final String name)
    {
        new RevokeApiKeyEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .digestHigh(name.hashCode()).digestLow(1);
        return HEADER + RevokeApiKeyEncoder.BLOCK_LENGTH;
    }

    long available()
    {
        final UBSCore ubs = service.core.balances();
        return ubs.available(ubs.balance(ubs.accountIndex(CUSTOMER), USDT));
    }

    /** The events of one template since the last restart, oldest first. */
    List<DirectBuffer> events(final int templateId)
    {
        return IntStream.range(0, service.channel.frames.size())
            .<DirectBuffer>mapToObj((index) -> new UnsafeBuffer(service.channel.event(index)))
            .filter((event) -> templateId == new MessageHeaderDecoder().wrap(event, 0).templateId())
            .toList();
    }

    List<ApprovalDecoder> approvalEvents()
    {
        return events(ApprovalChangedDecoder.TEMPLATE_ID).stream().map((event) -> new ApprovalChangedDecoder()
            .wrap(event, HEADER, ApprovalChangedDecoder.BLOCK_LENGTH, 0).approval()).toList();
    }

    ApprovalDecoder lastApproval()
    {
        final List<ApprovalDecoder> all = approvalEvents();
        return all.getLast();
    }

    CommandAttributedDecoder lastAttribution()
    {
        final List<DirectBuffer> all = events(CommandAttributedDecoder.TEMPLATE_ID);
        final DirectBuffer last = all.getLast();
        return new CommandAttributedDecoder().wrapAndApplyHeader(last, 0, new MessageHeaderDecoder());
    }

    /** Replaces the service by one that has loaded its snapshot. */
    void restart()
    {
        final List<UnsafeBuffer> frames = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            frames.add(new UnsafeBuffer(ByteBuffer.allocateDirect(EventStream.FRAME_HEADER_LENGTH + length)));
            claim.wrap(frames.getLast(), 0, EventStream.FRAME_HEADER_LENGTH + length);
        }).take(service.core, service.events, service.verdicts);
        final ServiceFixture next = new ServiceFixture();
        final SnapshotLoader loader = new SnapshotLoader(next.core, next.events, next.verdicts);
        frames.forEach((frame) -> loader.onFragment(
            frame, EventStream.FRAME_HEADER_LENGTH, frame.capacity() - EventStream.FRAME_HEADER_LENGTH, null));
        service.sessions.forEach((session) -> next.sessions.open(session.clientSession()));
        next.buffer.checkLimit(4_096);
        next.logPosition = service.logPosition;
        next.skippedNs = service.skippedNs;
        service = next.start(RecordedTail.emptyAt(next.events.eventPosition()));
    }
}
