package io.lockstep.service.ingress;

import io.lockstep.sbe.client.AdjustBalanceDecoder;
import io.lockstep.sbe.client.AmendAndRenameOrderDecoder;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.AttributedCommandDecoder;
import io.lockstep.sbe.client.BalanceQueryDecoder;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.CancelOrderListDecoder;
import io.lockstep.sbe.client.ChangeListenKeyDecoder;
import io.lockstep.sbe.client.CloseExchangeDecoder;
import io.lockstep.sbe.client.CompleteWithdrawalDecoder;
import io.lockstep.sbe.client.CreateAccountDecoder;
import io.lockstep.sbe.client.CreateAssetDecoder;
import io.lockstep.sbe.client.CreateInstrumentDecoder;
import io.lockstep.sbe.client.DecideApprovalDecoder;
import io.lockstep.sbe.client.DepositDecoder;
import io.lockstep.sbe.client.GenesisAtLevelDecoder;
import io.lockstep.sbe.client.GenesisDecoder;
import io.lockstep.sbe.client.HaltTradingDecoder;
import io.lockstep.sbe.client.HoldWithdrawalDecoder;
import io.lockstep.sbe.client.IdempotentCommandDecoder;
import io.lockstep.sbe.client.MassCancelDecoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.NewTrailingStopDecoder;
import io.lockstep.sbe.client.OpenExchangeDecoder;
import io.lockstep.sbe.client.OrderOptionsDecoder;
import io.lockstep.sbe.client.OrderQueryDecoder;
import io.lockstep.sbe.client.PutApiKeyDecoder;
import io.lockstep.sbe.client.RejectRequestDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.client.ResumeTradingDecoder;
import io.lockstep.sbe.client.RevokeApiKeyDecoder;
import io.lockstep.sbe.client.SetApprovalRuleDecoder;
import io.lockstep.sbe.client.SetFeatureLevelDecoder;
import io.lockstep.sbe.client.SetFeesDecoder;
import io.lockstep.sbe.client.SetInstrumentStatusDecoder;
import io.lockstep.sbe.client.SetOrderLimitsDecoder;
import io.lockstep.sbe.client.SetOrderRatesDecoder;
import io.lockstep.sbe.client.SettlementAckDecoder;
import io.lockstep.sbe.client.StateHashRequestDecoder;
import io.lockstep.sbe.client.TransferDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.client.UpdateInstrumentDecoder;
import io.lockstep.sbe.client.WithdrawDecoder;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;

/**
 * The commands of the client protocol, each with its template id, block length, account id offset and permitted roles.
 * A TRADER may send a command only for its own accounts.
 */
public enum CommandKind
{
    NEW_ORDER(NewOrderDecoder.TEMPLATE_ID, NewOrderDecoder.BLOCK_LENGTH,
        NewOrderDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    NEW_ORDER_AGAIN(CommandKind.LEVEL_1, NewOrderAgainDecoder.TEMPLATE_ID, NewOrderAgainDecoder.BLOCK_LENGTH,
        NewOrderAgainDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    CANCEL_ORDER(CancelOrderDecoder.TEMPLATE_ID, CancelOrderDecoder.BLOCK_LENGTH,
        CancelOrderDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    REPLACE_ORDER(ReplaceOrderDecoder.TEMPLATE_ID, ReplaceOrderDecoder.BLOCK_LENGTH,
        ReplaceOrderDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    AMEND_ORDER_QUANTITY(AmendOrderQuantityDecoder.TEMPLATE_ID, AmendOrderQuantityDecoder.BLOCK_LENGTH,
        AmendOrderQuantityDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    AMEND_AND_RENAME_ORDER(CommandKind.LEVEL_1, AmendAndRenameOrderDecoder.TEMPLATE_ID,
        AmendAndRenameOrderDecoder.BLOCK_LENGTH, AmendAndRenameOrderDecoder.accountIdEncodingOffset(),
        Role.TRADER, Role.GATEWAY),
    MOVE_ORDER(MoveOrderDecoder.TEMPLATE_ID, MoveOrderDecoder.BLOCK_LENGTH,
        MoveOrderDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    REPLACE_QUOTES(CommandKind.LEVEL_7, ReplaceQuotesDecoder.TEMPLATE_ID, ReplaceQuotesDecoder.BLOCK_LENGTH,
        ReplaceQuotesDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    MASS_CANCEL(MassCancelDecoder.TEMPLATE_ID, MassCancelDecoder.BLOCK_LENGTH,
        MassCancelDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    NEW_ORDER_LIST(CommandKind.LEVEL_1, NewOrderListDecoder.TEMPLATE_ID, NewOrderListDecoder.BLOCK_LENGTH,
        NewOrderListDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    NEW_LINKED_ORDERS(CommandKind.LEVEL_3, NewLinkedOrdersDecoder.TEMPLATE_ID, NewLinkedOrdersDecoder.BLOCK_LENGTH,
        NewLinkedOrdersDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    CANCEL_ORDER_LIST(CommandKind.LEVEL_1, CancelOrderListDecoder.TEMPLATE_ID, CancelOrderListDecoder.BLOCK_LENGTH,
        CancelOrderListDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    NEW_TRAILING_STOP(CommandKind.LEVEL_2, NewTrailingStopDecoder.TEMPLATE_ID, NewTrailingStopDecoder.BLOCK_LENGTH,
        NewTrailingStopDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    CANCEL_ALL_AFTER(CommandKind.LEVEL_1, CancelAllAfterDecoder.TEMPLATE_ID, CancelAllAfterDecoder.BLOCK_LENGTH,
        CancelAllAfterDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    ORDER_QUERY(OrderQueryDecoder.TEMPLATE_ID, OrderQueryDecoder.BLOCK_LENGTH,
        OrderQueryDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY),
    CREATE_ACCOUNT(CreateAccountDecoder.TEMPLATE_ID, CreateAccountDecoder.BLOCK_LENGTH,
        CreateAccountDecoder.accountIdEncodingOffset(), Role.CASHIER, Role.ADMIN),
    DEPOSIT(DepositDecoder.TEMPLATE_ID, DepositDecoder.BLOCK_LENGTH,
        DepositDecoder.accountIdEncodingOffset(), Role.CASHIER),
    WITHDRAW(WithdrawDecoder.TEMPLATE_ID, WithdrawDecoder.BLOCK_LENGTH,
        WithdrawDecoder.accountIdEncodingOffset(), Role.CASHIER),
    UPDATE_ACCOUNT(UpdateAccountDecoder.TEMPLATE_ID, UpdateAccountDecoder.BLOCK_LENGTH,
        UpdateAccountDecoder.accountIdEncodingOffset(), Role.ADMIN),
    TRANSFER(TransferDecoder.TEMPLATE_ID, TransferDecoder.BLOCK_LENGTH,
        TransferDecoder.accountIdEncodingOffset(), Role.CASHIER),
    HOLD_WITHDRAWAL(HoldWithdrawalDecoder.TEMPLATE_ID, HoldWithdrawalDecoder.BLOCK_LENGTH,
        HoldWithdrawalDecoder.accountIdEncodingOffset(), Role.CASHIER),
    COMPLETE_WITHDRAWAL(CompleteWithdrawalDecoder.TEMPLATE_ID, CompleteWithdrawalDecoder.BLOCK_LENGTH,
        CompleteWithdrawalDecoder.accountIdEncodingOffset(), Role.CASHIER),
    ADJUST_BALANCE(AdjustBalanceDecoder.TEMPLATE_ID, AdjustBalanceDecoder.BLOCK_LENGTH,
        AdjustBalanceDecoder.accountIdEncodingOffset(), Role.ADMIN),
    BALANCE_QUERY(BalanceQueryDecoder.TEMPLATE_ID, BalanceQueryDecoder.BLOCK_LENGTH,
        BalanceQueryDecoder.accountIdEncodingOffset(), Role.TRADER, Role.GATEWAY, Role.CASHIER),
    GENESIS(GenesisDecoder.TEMPLATE_ID, GenesisDecoder.BLOCK_LENGTH, CommandKind.NO_ACCOUNT, Role.ADMIN),
    GENESIS_AT_LEVEL(GenesisAtLevelDecoder.TEMPLATE_ID, GenesisAtLevelDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    SET_FEATURE_LEVEL(SetFeatureLevelDecoder.TEMPLATE_ID, SetFeatureLevelDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    CREATE_ASSET(CreateAssetDecoder.TEMPLATE_ID, CreateAssetDecoder.BLOCK_LENGTH, CommandKind.NO_ACCOUNT, Role.ADMIN),
    CREATE_INSTRUMENT(CreateInstrumentDecoder.TEMPLATE_ID, CreateInstrumentDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    SET_INSTRUMENT_STATUS(SetInstrumentStatusDecoder.TEMPLATE_ID, SetInstrumentStatusDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    HALT_TRADING(CommandKind.LEVEL_4, HaltTradingDecoder.TEMPLATE_ID, HaltTradingDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    RESUME_TRADING(CommandKind.LEVEL_7, ResumeTradingDecoder.TEMPLATE_ID, ResumeTradingDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    UPDATE_INSTRUMENT(CommandKind.LEVEL_7, UpdateInstrumentDecoder.TEMPLATE_ID, UpdateInstrumentDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    SET_FEES(SetFeesDecoder.TEMPLATE_ID, SetFeesDecoder.BLOCK_LENGTH, CommandKind.NO_ACCOUNT, Role.ADMIN),
    SET_ORDER_RATES(CommandKind.LEVEL_1, SetOrderRatesDecoder.TEMPLATE_ID, SetOrderRatesDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    SET_ORDER_LIMITS(CommandKind.LEVEL_6, SetOrderLimitsDecoder.TEMPLATE_ID, SetOrderLimitsDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    CLOSE_EXCHANGE(CommandKind.LEVEL_7, CloseExchangeDecoder.TEMPLATE_ID, CloseExchangeDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    OPEN_EXCHANGE(CommandKind.LEVEL_7, OpenExchangeDecoder.TEMPLATE_ID, OpenExchangeDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    SET_APPROVAL_RULE(CommandKind.LEVEL_7, SetApprovalRuleDecoder.TEMPLATE_ID, SetApprovalRuleDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    DECIDE_APPROVAL(CommandKind.LEVEL_7, DecideApprovalDecoder.TEMPLATE_ID, DecideApprovalDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    /** An envelope. The sender needs the rights for the inner command. */
    ORDER_OPTIONS(CommandKind.LEVEL_6, OrderOptionsDecoder.TEMPLATE_ID, OrderOptionsDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT),
    /** An envelope. The sender needs the rights for the inner command. */
    ATTRIBUTED_COMMAND(CommandKind.LEVEL_4, AttributedCommandDecoder.TEMPLATE_ID, AttributedCommandDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT),
    /** An envelope. The sender needs one of these roles and the rights for the inner command. */
    IDEMPOTENT_COMMAND(CommandKind.LEVEL_5, IdempotentCommandDecoder.TEMPLATE_ID, IdempotentCommandDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.GATEWAY, Role.CASHIER, Role.ADMIN),
    REJECT_REQUEST(CommandKind.LEVEL_5, RejectRequestDecoder.TEMPLATE_ID, RejectRequestDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.GATEWAY),
    PUT_API_KEY(CommandKind.LEVEL_7, PutApiKeyDecoder.TEMPLATE_ID, PutApiKeyDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.GATEWAY, Role.ADMIN),
    REVOKE_API_KEY(CommandKind.LEVEL_7, RevokeApiKeyDecoder.TEMPLATE_ID, RevokeApiKeyDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.GATEWAY, Role.ADMIN),
    CHANGE_LISTEN_KEY(CommandKind.LEVEL_7, ChangeListenKeyDecoder.TEMPLATE_ID, ChangeListenKeyDecoder.BLOCK_LENGTH,
        ChangeListenKeyDecoder.accountIdEncodingOffset(), Role.GATEWAY),
    STATE_HASH_REQUEST(StateHashRequestDecoder.TEMPLATE_ID, StateHashRequestDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.ADMIN),
    SETTLEMENT_ACK(SettlementAckDecoder.TEMPLATE_ID, SettlementAckDecoder.BLOCK_LENGTH,
        CommandKind.NO_ACCOUNT, Role.BRIDGE);

    static final int NO_ACCOUNT = -1;
    /** Feature levels. A command without a level belongs to the first release. */
    static final int LEVEL_1 = 1;
    static final int LEVEL_2 = 2;
    static final int LEVEL_3 = 3;
    static final int LEVEL_4 = 4;
    static final int LEVEL_5 = 5;
    public static final int LEVEL_6 = 6;
    static final int LEVEL_7 = 7;

    private static final CommandKind[] BY_TEMPLATE_ID = new CommandKind[1 << Byte.SIZE];

    /** The lowest {@link io.lockstep.sbe.FeatureLevel} at which the cluster accepts the command. */
    public final int featureLevel;
    /** The minimum body length in bytes. A longer body is accepted. */
    public final int blockLength;
    /** Offset of the account id in its body, or {@link #NO_ACCOUNT}. */
    final int accountIdOffset;
    public final int templateId;
    private final int roleBits;

    static
    {
        for (final CommandKind kind : values())
        {
            BY_TEMPLATE_ID[kind.templateId] = kind;
        }
    }

    CommandKind(final int templateId, final int blockLength, final int accountIdOffset, final Role... roles)
    {
        this(0, templateId, blockLength, accountIdOffset, roles);
    }

    CommandKind(
        final int featureLevel,
        final int templateId,
        final int blockLength,
        final int accountIdOffset,
        final Role... roles)
    {
        this.featureLevel = featureLevel;
        this.templateId = templateId;
        this.blockLength = blockLength;
        this.accountIdOffset = accountIdOffset;
        int bits = 0;
        for (final Role role : roles)
        {
            bits |= role.bit;
        }
        roleBits = bits;
    }

    /** The command with this template id, or null. */
    public static CommandKind of(final int templateId)
    {
        return templateId < BY_TEMPLATE_ID.length ? BY_TEMPLATE_ID[templateId] : null;
    }

    /** Whether another command follows it in the same message. */
    public boolean isEnvelope()
    {
        return ATTRIBUTED_COMMAND == this || IDEMPOTENT_COMMAND == this || ORDER_OPTIONS == this;
    }

    /** Whether it may be inside {@link #ORDER_OPTIONS}. */
    boolean takesOptions()
    {
        return switch (this)
        {
            case NEW_ORDER, NEW_ORDER_AGAIN, NEW_TRAILING_STOP, NEW_ORDER_LIST, NEW_LINKED_ORDERS, REPLACE_ORDER,
                CANCEL_ORDER, CANCEL_ORDER_LIST -> true;
            default -> false;
        };
    }

    /** Whether a principal may send it. The account id is ignored for commands without one. */
    boolean isAllowed(final Principal principal, final long accountId)
    {
        return principal.hasAny(roleBits & ~Role.TRADER.bit) ||
            ((roleBits & Role.TRADER.bit) != 0 && principal.tradesFor(accountId));
    }
}
