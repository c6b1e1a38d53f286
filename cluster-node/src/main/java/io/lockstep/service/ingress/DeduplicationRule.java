package io.lockstep.service.ingress;

import io.lockstep.sbe.client.AdjustBalanceDecoder;
import io.lockstep.sbe.client.AmendAndRenameOrderDecoder;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.CancelOrderListDecoder;
import io.lockstep.sbe.client.CompleteWithdrawalDecoder;
import io.lockstep.sbe.client.DepositDecoder;
import io.lockstep.sbe.client.HoldWithdrawalDecoder;
import io.lockstep.sbe.client.ListedOrderDecoder;
import io.lockstep.sbe.client.MassCancelDecoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.NewTrailingStopDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.client.TransferDecoder;
import io.lockstep.sbe.client.WithdrawDecoder;

import java.util.Arrays;

/**
 * Defines how a duplicate of a command is recognised when it has no idempotency key.
 *
 * @param scope the fields to compare.
 * @param requestTimeOffset the request time's offset in the command's block, or {@link #ABSENT}.
 * @param requestIdOffset the offset of the id that a CommandResult echoes, or {@link #ABSENT}.
 */
public record DeduplicationRule(Scope scope, int requestTimeOffset, int requestIdOffset)
{
    public static final int ABSENT = -1;

    private static final DeduplicationRule[] BY_KIND =
        Arrays.stream(CommandKind.values()).map(DeduplicationRule::create).toArray(DeduplicationRule[]::new);

    /** The fields that a duplicate shares with the original command. */
    public enum Scope
    {
        /** All fields but the correlation id, because clients retry an order with its original request time. */
        ORDER,
        /** The same fields as {@link #ORDER}. */
        MOVE,
        /** The same fields as {@link #ORDER}, and all levels. */
        QUOTES,
        /** The same fields as {@link #ORDER}. */
        MONEY,
        /**
         * All fields, including the correlation id. Without that id, two distinct commands sent within one tick of the
         * client's clock could look identical.
         */
        CHANGE,
        /** The same fields as {@link #CHANGE}. */
        COMPLETION,
        /**
         * All fields and the session id. These commands have no request time, and different clients may use the same
         * correlation id.
         */
        ADMINISTRATION,
        /** Only the idempotency key. */
        KEY,
        /** Not deduplicated, because applying the command again is harmless. */
        NONE
    }

    public static DeduplicationRule of(final CommandKind kind)
    {
        return BY_KIND[kind.ordinal()];
    }

    public boolean isMoney()
    {
        return Scope.MONEY == scope || Scope.COMPLETION == scope;
    }

    /** The switch has no default, so a new command does not compile until it has a case. */
    private static DeduplicationRule create(final CommandKind kind)
    {
        return switch (kind)
        {
            case NEW_ORDER -> new DeduplicationRule(Scope.ORDER,
                NewOrderDecoder.requestTimeNsEncodingOffset(), NewOrderDecoder.clientOrderIdEncodingOffset());
            case NEW_ORDER_AGAIN -> new DeduplicationRule(Scope.ORDER,
                NewOrderAgainDecoder.requestTimeNsEncodingOffset(), NewOrderAgainDecoder.clientOrderIdEncodingOffset());
            case REPLACE_ORDER -> new DeduplicationRule(Scope.ORDER,
                ReplaceOrderDecoder.requestTimeNsEncodingOffset(), ReplaceOrderDecoder.clientOrderIdEncodingOffset());
            case NEW_ORDER_LIST -> new DeduplicationRule(Scope.ORDER,
                NewOrderListDecoder.requestTimeNsEncodingOffset(), NewOrderListDecoder.clientListIdEncodingOffset());
            case NEW_LINKED_ORDERS -> new DeduplicationRule(Scope.ORDER,
                NewLinkedOrdersDecoder.requestTimeNsEncodingOffset(),
                NewLinkedOrdersDecoder.clientListIdEncodingOffset());
            case NEW_TRAILING_STOP -> new DeduplicationRule(Scope.ORDER,
                NewTrailingStopDecoder.requestTimeNsEncodingOffset(),
                NewTrailingStopDecoder.orderEncodingOffset() + ListedOrderDecoder.clientOrderIdEncodingOffset());
            case REPLACE_QUOTES -> new DeduplicationRule(Scope.QUOTES,
                ReplaceQuotesDecoder.requestTimeNsEncodingOffset(), ABSENT);
            case MOVE_ORDER -> new DeduplicationRule(Scope.MOVE,
                MoveOrderDecoder.requestTimeNsEncodingOffset(), MoveOrderDecoder.origClientOrderIdEncodingOffset());
            case CANCEL_ORDER -> new DeduplicationRule(Scope.CHANGE,
                CancelOrderDecoder.requestTimeNsEncodingOffset(), CancelOrderDecoder.origClientOrderIdEncodingOffset());
            case AMEND_ORDER_QUANTITY -> new DeduplicationRule(Scope.CHANGE,
                AmendOrderQuantityDecoder.requestTimeNsEncodingOffset(),
                AmendOrderQuantityDecoder.origClientOrderIdEncodingOffset());
            case AMEND_AND_RENAME_ORDER -> new DeduplicationRule(Scope.CHANGE,
                AmendAndRenameOrderDecoder.requestTimeNsEncodingOffset(),
                AmendAndRenameOrderDecoder.origClientOrderIdEncodingOffset());
            case CANCEL_ORDER_LIST -> new DeduplicationRule(Scope.CHANGE,
                CancelOrderListDecoder.requestTimeNsEncodingOffset(),
                CancelOrderListDecoder.clientListIdEncodingOffset());
            case MASS_CANCEL -> new DeduplicationRule(Scope.CHANGE,
                MassCancelDecoder.requestTimeNsEncodingOffset(), ABSENT);
            case CANCEL_ALL_AFTER -> new DeduplicationRule(Scope.CHANGE,
                CancelAllAfterDecoder.requestTimeNsEncodingOffset(), ABSENT);
            case DEPOSIT -> new DeduplicationRule(Scope.MONEY,
                DepositDecoder.requestTimeNsEncodingOffset(), DepositDecoder.transferIdEncodingOffset());
            case WITHDRAW -> new DeduplicationRule(Scope.MONEY,
                WithdrawDecoder.requestTimeNsEncodingOffset(), WithdrawDecoder.transferIdEncodingOffset());
            case TRANSFER -> new DeduplicationRule(Scope.MONEY,
                TransferDecoder.requestTimeNsEncodingOffset(), TransferDecoder.transferIdEncodingOffset());
            case HOLD_WITHDRAWAL -> new DeduplicationRule(Scope.MONEY,
                HoldWithdrawalDecoder.requestTimeNsEncodingOffset(), HoldWithdrawalDecoder.transferIdEncodingOffset());
            case ADJUST_BALANCE -> new DeduplicationRule(Scope.MONEY,
                AdjustBalanceDecoder.requestTimeNsEncodingOffset(), AdjustBalanceDecoder.transferIdEncodingOffset());
            case COMPLETE_WITHDRAWAL -> new DeduplicationRule(Scope.COMPLETION,
                CompleteWithdrawalDecoder.requestTimeNsEncodingOffset(),
                CompleteWithdrawalDecoder.transferIdEncodingOffset());
            case CREATE_ACCOUNT, UPDATE_ACCOUNT, CREATE_ASSET, CREATE_INSTRUMENT, SET_INSTRUMENT_STATUS, HALT_TRADING,
                RESUME_TRADING, UPDATE_INSTRUMENT,
                SET_FEES, SET_ORDER_RATES, SET_ORDER_LIMITS ->
                new DeduplicationRule(Scope.ADMINISTRATION, ABSENT, ABSENT);
            case PUT_API_KEY, REVOKE_API_KEY, CHANGE_LISTEN_KEY ->
                new DeduplicationRule(Scope.ADMINISTRATION, ABSENT, ABSENT);
            case CLOSE_EXCHANGE, OPEN_EXCHANGE, SET_APPROVAL_RULE, DECIDE_APPROVAL ->
                new DeduplicationRule(Scope.ADMINISTRATION, ABSENT, ABSENT);
            case REJECT_REQUEST -> new DeduplicationRule(Scope.KEY, ABSENT, ABSENT);
            case ORDER_QUERY, BALANCE_QUERY, GENESIS, GENESIS_AT_LEVEL, SET_FEATURE_LEVEL, STATE_HASH_REQUEST,
                SETTLEMENT_ACK, ATTRIBUTED_COMMAND, IDEMPOTENT_COMMAND, ORDER_OPTIONS ->
                new DeduplicationRule(Scope.NONE, ABSENT, ABSENT);
        };
    }
}
