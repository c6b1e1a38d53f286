package io.lockstep.service;

import io.lockstep.sbe.client.AdjustBalanceEncoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.client.TransferEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderEncoder;

/**
 * Encodes account, money and fee commands into a fixture's buffer. Each method returns the message's length, and leaves
 * its encoder wrapped so that a test can change a field.
 */
final class AccountMessages
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    final TransferEncoder transfer = new TransferEncoder();
    final HoldWithdrawalEncoder holdWithdrawal = new HoldWithdrawalEncoder();
    final CompleteWithdrawalEncoder completeWithdrawal = new CompleteWithdrawalEncoder();
    final AdjustBalanceEncoder adjustBalance = new AdjustBalanceEncoder();
    final UpdateAccountEncoder updateAccount = new UpdateAccountEncoder();
    final SetFeesEncoder setFees = new SetFeesEncoder();
    private final ServiceFixture service;

    AccountMessages(final ServiceFixture service)
    {
        this.service = service;
    }

    int transfer(final long from, final long to, final int assetId, final long amount, final String transferId)
    {
        transfer.wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1)
            .accountId(from)
            .toAccountId(to)
            .amount(amount)
            .requestTimeNs(ServiceFixture.NOW_NS)
            .assetId(assetId)
            .transferId(transferId);
        return HEADER + TransferEncoder.BLOCK_LENGTH;
    }

    int holdWithdrawal(final long accountId, final int assetId, final long amount, final String transferId)
    {
        holdWithdrawal.wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1)
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(ServiceFixture.NOW_NS)
            .assetId(assetId)
            .transferId(transferId);
        return HEADER + HoldWithdrawalEncoder.BLOCK_LENGTH;
    }

    int completeWithdrawal(final long accountId, final Bool settle, final String transferId)
    {
        completeWithdrawal.wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1)
            .accountId(accountId)
            .requestTimeNs(ServiceFixture.NOW_NS)
            .settle(settle)
            .transferId(transferId);
        return HEADER + CompleteWithdrawalEncoder.BLOCK_LENGTH;
    }

    int adjustBalance(
        final long accountId, final int assetId, final long amount, final String transferId, final String note)
    {
        adjustBalance.wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1)
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(ServiceFixture.NOW_NS)
            .assetId(assetId)
            .transferId(transferId)
            .note(note);
        return HEADER + AdjustBalanceEncoder.BLOCK_LENGTH;
    }

    /** Fee group and status are null for unchanged. */
    int updateAccount(
        final long accountId, final Integer feeGroupId, final AccountStatus status, final Bool cancelOrders)
    {
        updateAccount.wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1)
            .accountId(accountId)
            .feeGroupId(null == feeGroupId ? UpdateAccountEncoder.feeGroupIdNullValue() : feeGroupId)
            .accountStatus(null == status ? AccountStatus.NULL_VAL : status)
            .cancelOrders(cancelOrders);
        return HEADER + UpdateAccountEncoder.BLOCK_LENGTH;
    }

    /** The instrument is null for everywhere. */
    int setFees(final int feeGroupId, final Integer instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        setFees.wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1)
            .feeGroupId(feeGroupId)
            .instrumentId(null == instrumentId ? SetFeesEncoder.instrumentIdNullValue() : instrumentId)
            .makerFeePpm(makerFeePpm)
            .takerFeePpm(takerFeePpm);
        return HEADER + SetFeesEncoder.BLOCK_LENGTH;
    }
}
