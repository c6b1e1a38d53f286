package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.client.AdjustBalanceDecoder;
import io.lockstep.sbe.client.BalanceQueryDecoder;
import io.lockstep.sbe.client.CompleteWithdrawalDecoder;
import io.lockstep.sbe.client.CreateAccountDecoder;
import io.lockstep.sbe.client.DepositDecoder;
import io.lockstep.sbe.client.HoldWithdrawalDecoder;
import io.lockstep.sbe.client.TransferDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.client.WithdrawDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventPublisher;
import org.agrona.DirectBuffer;

/**
 * Decodes the commands for accounts and money and passes them to the core. Allocates nothing.
 */
final class AccountIngress
{
    private final CreateAccountDecoder createAccount = new CreateAccountDecoder();
    private final UpdateAccountDecoder updateAccount = new UpdateAccountDecoder();
    private final DepositDecoder deposit = new DepositDecoder();
    private final WithdrawDecoder withdraw = new WithdrawDecoder();
    private final TransferDecoder transfer = new TransferDecoder();
    private final HoldWithdrawalDecoder holdWithdrawal = new HoldWithdrawalDecoder();
    private final CompleteWithdrawalDecoder completeWithdrawal = new CompleteWithdrawalDecoder();
    private final AdjustBalanceDecoder adjustBalance = new AdjustBalanceDecoder();
    private final MoneyCommand money = new MoneyCommand();
    private final WithdrawalCompletion completion = new WithdrawalCompletion();
    private final AccountUpdate accountUpdate = new AccountUpdate();
    private final ExchangeStateMachine core;
    private final EventPublisher events;
    private final ResultPublisher replies;
    private final Deduplicator deduplicator;

    AccountIngress(
        final ExchangeStateMachine core,
        final EventPublisher events,
        final ResultPublisher replies,
        final Deduplicator deduplicator)
    {
        this.deduplicator = deduplicator;
        this.core = core;
        this.events = events;
        this.replies = replies;
    }

    void dispatch(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        money.mayBeForgottenCopy = deduplicator.mayBeForgottenMoneyCopy();
        switch (command.templateId())
        {
            case DepositDecoder.TEMPLATE_ID:
                onDeposit(command, buffer, body);
                break;

            case WithdrawDecoder.TEMPLATE_ID:
                onWithdraw(command, buffer, body);
                break;

            case TransferDecoder.TEMPLATE_ID:
                onTransfer(command, buffer, body);
                break;

            case HoldWithdrawalDecoder.TEMPLATE_ID:
                onHoldWithdrawal(command, buffer, body);
                break;

            case CompleteWithdrawalDecoder.TEMPLATE_ID:
                onCompleteWithdrawal(command, buffer, body);
                break;

            case AdjustBalanceDecoder.TEMPLATE_ID:
                onAdjustBalance(command, buffer, body);
                break;

            case CreateAccountDecoder.TEMPLATE_ID:
                createAccount.wrap(buffer, body, command.blockLength(), command.version());
                answer(core.createAccount(createAccount.accountId(), createAccount.feeGroupId()), command.accountId());
                break;

            case UpdateAccountDecoder.TEMPLATE_ID:
                onUpdateAccount(command, buffer, body);
                break;

            case BalanceQueryDecoder.TEMPLATE_ID:
                onBalanceQuery(command.accountId());
                break;

            default:
                throw new IllegalStateException("no handler for template id " + command.templateId());
        }
    }

    private void answer(final CommandOutcome outcome, final long accountId)
    {
        events.endCommand();
        replies.result(outcome, accountId, Quantities.NULL_VALUE, null, core.nowNs());
    }

    private void answerMoney(final CommandOutcome outcome)
    {
        final long available = RejectCode.INSUFFICIENT_BALANCE == outcome.code() ?
            core.balances().available(balanceOfMoney()) : outcome.available();
        events.endCommand();
        replies.moneyResult(
            outcome, money.accountId, money.transferId, available, outcome.held(), OrderStatus.NULL_VAL, core.nowNs());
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
        events.endCommand();
        replies.moneyResult(
            outcome, money.accountId, money.transferId, core.balances().available(balance),
            core.balances().held(balance), status, core.nowNs());
    }

    private int balanceOfMoney()
    {
        return core.balances().balance(core.balances().accountIndex(money.accountId), money.assetId);
    }

    private void onDeposit(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        deposit.wrap(buffer, body, command.blockLength(), command.version());
        money.accountId = deposit.accountId();
        money.assetId = deposit.assetId();
        money.amount = deposit.amount();
        money.requestTimeNs = deposit.requestTimeNs();
        AsciiFields.get(buffer, body + DepositDecoder.transferIdEncodingOffset(), money.transferId);
        answerMoney(core.deposit(money));
    }

    private void onWithdraw(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        withdraw.wrap(buffer, body, command.blockLength(), command.version());
        money.accountId = withdraw.accountId();
        money.assetId = withdraw.assetId();
        money.amount = withdraw.amount();
        money.requestTimeNs = withdraw.requestTimeNs();
        AsciiFields.get(buffer, body + WithdrawDecoder.transferIdEncodingOffset(), money.transferId);
        answerMoney(core.withdraw(money));
    }

    private void onTransfer(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        transfer.wrap(buffer, body, command.blockLength(), command.version());
        money.accountId = transfer.accountId();
        money.toAccountId = transfer.toAccountId();
        money.assetId = transfer.assetId();
        money.amount = transfer.amount();
        money.requestTimeNs = transfer.requestTimeNs();
        AsciiFields.get(buffer, body + TransferDecoder.transferIdEncodingOffset(), money.transferId);
        answerMoney(core.transfer(money));
    }

    private void onHoldWithdrawal(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        holdWithdrawal.wrap(buffer, body, command.blockLength(), command.version());
        money.accountId = holdWithdrawal.accountId();
        money.assetId = holdWithdrawal.assetId();
        money.amount = holdWithdrawal.amount();
        money.requestTimeNs = holdWithdrawal.requestTimeNs();
        AsciiFields.get(buffer, body + HoldWithdrawalDecoder.transferIdEncodingOffset(), money.transferId);
        answerHold(core.holdWithdrawal(money));
    }

    private void onCompleteWithdrawal(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        completeWithdrawal.wrap(buffer, body, command.blockLength(), command.version());
        completion.accountId = completeWithdrawal.accountId();
        completion.isSettle = isTrue(completeWithdrawal.settleRaw());
        completion.isSettleKnown = isKnownFlag(completeWithdrawal.settleRaw());
        AsciiFields.get(
            buffer, body + CompleteWithdrawalDecoder.transferIdEncodingOffset(), completion.transferId);
        final CommandOutcome outcome = core.completeWithdrawal(completion);
        events.endCommand();
        replies.moneyResult(
            outcome, completion.accountId, completion.transferId, outcome.available(), outcome.held(),
            OrderStatus.NULL_VAL, core.nowNs());
    }

    private void onAdjustBalance(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        adjustBalance.wrap(buffer, body, command.blockLength(), command.version());
        money.accountId = adjustBalance.accountId();
        money.assetId = adjustBalance.assetId();
        money.amount = adjustBalance.amount();
        money.requestTimeNs = adjustBalance.requestTimeNs();
        AsciiFields.get(buffer, body + AdjustBalanceDecoder.transferIdEncodingOffset(), money.transferId);
        AsciiFields.get(buffer, body + AdjustBalanceDecoder.noteEncodingOffset(), money.note);
        answerMoney(core.adjustBalance(money));
    }

    private void onUpdateAccount(final CommandDecoder command, final DirectBuffer buffer, final int body)
    {
        updateAccount.wrap(buffer, body, command.blockLength(), command.version());
        final int status = updateAccount.accountStatusRaw();
        accountUpdate.accountId = updateAccount.accountId();
        accountUpdate.hasStatus = io.lockstep.sbe.common.AccountStatus.NULL_VAL.value() != status;
        accountUpdate.status = AccountStatus.of(status);
        accountUpdate.feeGroupId = updateAccount.feeGroupId();
        accountUpdate.hasFeeGroup = UpdateAccountDecoder.feeGroupIdNullValue() != accountUpdate.feeGroupId;
        accountUpdate.isCancelOrders = isTrue(updateAccount.cancelOrdersRaw());
        accountUpdate.isCancelOrdersKnown = isKnownFlag(updateAccount.cancelOrdersRaw());
        answer(core.updateAccount(accountUpdate), accountUpdate.accountId);
    }

    private static boolean isTrue(final int rawFlag)
    {
        return Bool.TRUE.value() == rawFlag;
    }

    private static boolean isKnownFlag(final int rawFlag)
    {
        return isTrue(rawFlag) || Bool.FALSE.value() == rawFlag;
    }

    private void onBalanceQuery(final long accountId)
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
