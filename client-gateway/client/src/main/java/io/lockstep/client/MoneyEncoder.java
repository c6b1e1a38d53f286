package io.lockstep.client;

import io.lockstep.sbe.client.AdjustBalanceEncoder;
import io.lockstep.sbe.client.BalanceQueryEncoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.TransferEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderEncoder;

/**
 * Validates and encodes money commands into the next slot of the {@link Conversation}. Every field is written, so
 * slots can be reused. Each method returns the encoded length, including the message header. Allocation-free, not
 * thread-safe.
 */
final class MoneyEncoder
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final DepositEncoder deposit = new DepositEncoder();
    private final WithdrawEncoder withdraw = new WithdrawEncoder();
    private final TransferEncoder transfer = new TransferEncoder();
    private final HoldWithdrawalEncoder holdWithdrawal = new HoldWithdrawalEncoder();
    private final CompleteWithdrawalEncoder completeWithdrawal = new CompleteWithdrawalEncoder();
    private final AdjustBalanceEncoder adjustBalance = new AdjustBalanceEncoder();
    private final BalanceQueryEncoder balanceQuery = new BalanceQueryEncoder();
    private final Conversation target;

    MoneyEncoder(final Conversation target)
    {
        this.target = target;
    }

    int deposit(
        final long requestTimeNs,
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId)
    {
        check(accountId, assetId, transferId);

        deposit.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(requestTimeNs)
            .assetId(assetId)
            .transferId(transferId);
        return MessageHeaderEncoder.ENCODED_LENGTH + deposit.encodedLength();
    }

    int withdraw(
        final long requestTimeNs,
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId)
    {
        check(accountId, assetId, transferId);

        withdraw.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(requestTimeNs)
            .assetId(assetId)
            .transferId(transferId);
        return MessageHeaderEncoder.ENCODED_LENGTH + withdraw.encodedLength();
    }

    int transfer(final long requestTimeNs, final TransferRequest request)
    {
        Arguments.id("toAccountId", request.toAccountId);
        check(request.accountId, request.assetId, request.transferId);

        transfer.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(request.accountId)
            .toAccountId(request.toAccountId)
            .amount(request.amount)
            .requestTimeNs(requestTimeNs)
            .assetId(request.assetId)
            .transferId(request.transferId);
        return MessageHeaderEncoder.ENCODED_LENGTH + transfer.encodedLength();
    }

    int holdWithdrawal(
        final long requestTimeNs,
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId)
    {
        check(accountId, assetId, transferId);

        holdWithdrawal.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(requestTimeNs)
            .assetId(assetId)
            .transferId(transferId);
        return MessageHeaderEncoder.ENCODED_LENGTH + holdWithdrawal.encodedLength();
    }

    int completeWithdrawal(
        final long requestTimeNs, final long accountId, final CharSequence transferId, final boolean isSettled)
    {
        Arguments.id("accountId", accountId);
        Arguments.requestId("transferId", transferId);

        completeWithdrawal.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .requestTimeNs(requestTimeNs)
            .settle(isSettled ? Bool.TRUE : Bool.FALSE)
            .transferId(transferId);
        return MessageHeaderEncoder.ENCODED_LENGTH + completeWithdrawal.encodedLength();
    }

    int adjustBalance(
        final long requestTimeNs,
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final CharSequence note)
    {
        check(accountId, assetId, transferId);
        Arguments.requestId("note", note);

        adjustBalance.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(requestTimeNs)
            .assetId(assetId)
            .transferId(transferId)
            .note(note);
        return MessageHeaderEncoder.ENCODED_LENGTH + adjustBalance.encodedLength();
    }

    int balanceQuery(final long accountId)
    {
        Arguments.id("accountId", accountId);

        balanceQuery.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .accountId(accountId);
        return MessageHeaderEncoder.ENCODED_LENGTH + balanceQuery.encodedLength();
    }

    private static void check(final long accountId, final int assetId, final CharSequence transferId)
    {
        Arguments.id("accountId", accountId);
        Arguments.id("assetId", assetId);
        Arguments.requestId("transferId", transferId);
    }
}
