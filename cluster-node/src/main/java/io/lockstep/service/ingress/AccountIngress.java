package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.Account;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.client.AdjustBalanceDecoder;
import io.lockstep.sbe.client.CompleteWithdrawalDecoder;
import io.lockstep.sbe.client.ConfirmHoldsDecoder;
import io.lockstep.sbe.client.DepositDecoder;
import io.lockstep.sbe.client.HoldWithdrawalDecoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.client.TransferDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.client.WithdrawDecoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.session.CommandContext;

/**
 * Decodes the commands for accounts and money and passes them to the core. Allocates nothing.
 */
final class AccountIngress
{
    private final MoneyCommand money = new MoneyCommand();
    private final WithdrawalCompletion completion = new WithdrawalCompletion();
    private final AccountUpdate accountUpdate = new AccountUpdate();
    private final CommandContext command;
    private final ExchangeStateMachine core;
    private final ResultPublisher replies;
    private final Deduplicator deduplicator;

    AccountIngress(
        final CommandContext command,
        final ExchangeStateMachine core,
        final ResultPublisher replies,
        final Deduplicator deduplicator)
    {
        this.command = command;
        this.deduplicator = deduplicator;
        this.core = core;
        this.replies = replies;
    }

    private void beginMoney()
    {
        money.mayBeForgottenCopy = deduplicator.mayBeForgottenMoneyCopy();
        money.hasKeyBeforeRestore = deduplicator.hasKeyBeforeRestore();
    }

    private void answerMoney(final CommandOutcome outcome)
    {
        answerMoney(outcome, PayoutState.NONE);
    }

    private void answerMoney(final CommandOutcome outcome, final PayoutState payoutState)
    {
        final long available = RejectCode.INSUFFICIENT_BALANCE == outcome.code() ?
            core.balances().available(balanceOfMoney()) : outcome.available();
        replies.moneyResult(
            outcome, money.accountId, money.transferId, available, outcome.held(), OrderStatus.NULL_VAL,
            deduplicator.awaitsCorrections(outcome.code()) ? PayoutState.UNCONFIRMED : payoutState, core.nowNs());
    }

    /**
     * Replies to a withdrawal hold with the withdrawal's current state and the current balance. If a resent hold got
     * the original reply, that reply could show money as held although it has since been released.
     */
    private void answerHold(final CommandOutcome outcome)
    {
        if (RejectCode.NONE != outcome.code())
        {
            answerMoney(outcome);
            return;
        }
        final OrderStatus status = switch (core.withdrawalState(money.accountId, money.transferId))
        {
            case WITHDRAWAL_SETTLE -> OrderStatus.FILLED;
            case WITHDRAWAL_RELEASE -> OrderStatus.CANCELED;
            default -> OrderStatus.NEW;
        };
        final int balance = balanceOfMoney();
        replies.moneyResult(
            outcome, money.accountId, money.transferId, core.balances().available(balance),
            core.balances().held(balance), status,
            core.isUnconfirmed(money.accountId, money.transferId) ? PayoutState.UNCONFIRMED : PayoutState.NONE,
            core.nowNs());
    }

    private int balanceOfMoney()
    {
        return core.balances().balance(core.balances().accountIndex(money.accountId), money.assetId);
    }

    void deposit(final DepositDecoder message)
    {
        beginMoney();
        money.accountId = message.accountId();
        money.assetId = message.assetId();
        money.amount = message.amount();
        money.requestTimeNs = message.requestTimeNs();
        AsciiFields.get(
            message.buffer(), message.offset() + DepositDecoder.transferIdEncodingOffset(), money.transferId);
        answerMoney(core.deposit(money));
    }

    void withdraw(final WithdrawDecoder message)
    {
        beginMoney();
        money.accountId = message.accountId();
        money.assetId = message.assetId();
        money.amount = message.amount();
        money.requestTimeNs = message.requestTimeNs();
        AsciiFields.get(
            message.buffer(), message.offset() + WithdrawDecoder.transferIdEncodingOffset(), money.transferId);
        command.rejectAmount = Feature.SITE_EPOCHS.isOn(core.featureLevel()) ? money.amount : 0;
        final CommandOutcome outcome = core.withdraw(money);
        command.rejectAmount = 0;
        final boolean isInherited = outcome.isDuplicate() && core.isInherited(money.accountId, money.transferId);
        answerMoney(outcome, isInherited ? PayoutState.INHERITED : PayoutState.NONE);
    }

    void transfer(final TransferDecoder message)
    {
        beginMoney();
        money.accountId = message.accountId();
        money.toAccountId = message.toAccountId();
        money.assetId = message.assetId();
        money.amount = message.amount();
        money.requestTimeNs = message.requestTimeNs();
        AsciiFields.get(
            message.buffer(), message.offset() + TransferDecoder.transferIdEncodingOffset(), money.transferId);
        answerMoney(core.transfer(money));
    }

    void holdWithdrawal(final HoldWithdrawalDecoder message)
    {
        beginMoney();
        money.accountId = message.accountId();
        money.assetId = message.assetId();
        money.amount = message.amount();
        money.requestTimeNs = message.requestTimeNs();
        AsciiFields.get(
            message.buffer(), message.offset() + HoldWithdrawalDecoder.transferIdEncodingOffset(), money.transferId);
        answerHold(core.holdWithdrawal(money));
    }

    void completeWithdrawal(final CompleteWithdrawalDecoder message)
    {
        completion.accountId = message.accountId();
        completion.isSettle = AdminFields.isTrue(message.settleRaw());
        completion.isSettleKnown = AdminFields.isKnownFlag(message.settleRaw());
        AsciiFields.get(
            message.buffer(), message.offset() + CompleteWithdrawalDecoder.transferIdEncodingOffset(),
            completion.transferId);
        final CommandOutcome outcome = core.completeWithdrawal(completion);
        replies.moneyResult(
            outcome, completion.accountId, completion.transferId, outcome.available(), outcome.held(),
            OrderStatus.NULL_VAL, PayoutState.NONE, core.nowNs());
    }

    void adjustBalance(final AdjustBalanceDecoder message)
    {
        beginMoney();
        money.accountId = message.accountId();
        money.assetId = message.assetId();
        money.amount = message.amount();
        money.requestTimeNs = message.requestTimeNs();
        AsciiFields.get(
            message.buffer(), message.offset() + AdjustBalanceDecoder.transferIdEncodingOffset(), money.transferId);
        AsciiFields.get(message.buffer(), message.offset() + AdjustBalanceDecoder.noteEncodingOffset(), money.note);
        answerMoney(core.adjustBalance(money));
    }

    CommandOutcome confirmHolds(final ConfirmHoldsDecoder message)
    {
        AsciiFields.get(
            message.buffer(), message.offset() + ConfirmHoldsDecoder.transferIdEncodingOffset(), money.transferId);
        return core.confirmHolds(message.accountId(), money.transferId);
    }

    CommandOutcome update(final UpdateAccountDecoder message)
    {
        final int status = message.accountStatusRaw();
        accountUpdate.accountId = message.accountId();
        accountUpdate.hasStatus = io.lockstep.sbe.common.AccountStatus.NULL_VAL.value() != status;
        accountUpdate.status = AccountStatus.of(status);
        accountUpdate.feeGroupId = message.feeGroupId();
        accountUpdate.hasFeeGroup = UpdateAccountDecoder.feeGroupIdNullValue() != accountUpdate.feeGroupId;
        accountUpdate.isCancelOrders = AdminFields.isTrue(message.cancelOrdersRaw());
        accountUpdate.isCancelOrdersKnown = AdminFields.isKnownFlag(message.cancelOrdersRaw());
        return core.updateAccount(accountUpdate);
    }

    void queryBalances(final long accountId)
    {
        final Account account = core.balances().account(accountId);
        if (null == account)
        {
            final RejectCode code =
                0 == core.chainId() ? RejectCode.NOT_INITIALISED : RejectCode.UNKNOWN_ACCOUNT;
            replies.reject(code, accountId, core.nowNs());
        }
        else
        {
            replies.balances(account, core.balances());
        }
    }
}
