package io.lockstep.client;

import io.lockstep.sbe.client.AdjustBalanceEncoder;
import io.lockstep.sbe.client.AmendAndRenameOrderEncoder;
import io.lockstep.sbe.client.AmendOrderQuantityEncoder;
import io.lockstep.sbe.client.BalanceQueryEncoder;
import io.lockstep.sbe.client.CancelAllAfterEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.CreateAccountEncoder;
import io.lockstep.sbe.client.CreateAssetEncoder;
import io.lockstep.sbe.client.CreateInstrumentEncoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.client.HaltTradingEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.MoveOrderEncoder;
import io.lockstep.sbe.client.NewLinkedOrdersEncoder;
import io.lockstep.sbe.client.NewOrderAgainEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.NewOrderListEncoder;
import io.lockstep.sbe.client.NewTrailingStopEncoder;
import io.lockstep.sbe.client.OrderQueryEncoder;
import io.lockstep.sbe.client.RejectRequestEncoder;
import io.lockstep.sbe.client.ReplaceOrderEncoder;
import io.lockstep.sbe.client.SetFeatureLevelEncoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.client.SetInstrumentStatusEncoder;
import io.lockstep.sbe.client.SetOrderRatesEncoder;
import io.lockstep.sbe.client.StateHashRequestEncoder;
import io.lockstep.sbe.client.TransferEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import org.agrona.concurrent.EpochNanoClock;

import java.util.function.ToLongFunction;

/**
 * Everything that can be asked of the exchange, one method per command. Each returns the command's correlation id, or
 * {@link ExchangeClient#BACK_PRESSURED} or {@link ExchangeClient#NOT_CONNECTED}: then nothing was sent and nothing is
 * pending. Requests are not kept.
 * <p>
 * What is sent again must not undo what was asked for later. Orders and money have ids by which the exchange knows
 * them again; the commands that just set something have none, so of those ({@link #massCancel},
 * {@link #updateAccount}; {@link #setInstrumentStatus}, {@link #setFees}, {@link #setOrderRates}) one is under way at a
 * time, and while it is, the account's orders, or the other commands of administration that set something, are back
 * pressured.
 */
public abstract class ExchangeCommands
{
    /** In place of the time at which a movement of money was first asked for: it is asked for now. */
    public static final long NOW = 0;

    /** In place of an account whose order rates are limited. */
    public static final long ALL_ACCOUNTS = 0;

    private final Conversation conversation;
    private final EpochNanoClock epochNanoClock;
    private final OrderEncoder orders;
    private final MoneyEncoder money;
    private final AdminEncoder admin;

    ExchangeCommands(final Conversation conversation, final EpochNanoClock epochNanoClock)
    {
        this.conversation = conversation;
        this.epochNanoClock = epochNanoClock;
        this.orders = new OrderEncoder(conversation);
        this.money = new MoneyEncoder(conversation);
        this.admin = new AdminEncoder(conversation);
    }

    private long requestTimeNs()
    {
        return epochNanoClock.nanoTime();
    }

    private long timeOf(final long requestTimeNs)
    {
        return NOW == requestTimeNs ? requestTimeNs() : requestTimeNs;
    }

    /**
     * Send a command and say who asked for it, and why. The exchange records both before what the command does. Below
     * feature level 4 it cannot. Then it refuses both, and gets the command alone, after those that were sent
     * meanwhile.
     *
     * @param requestedBy a person or an API key: 1 to 64 printable ASCII characters.
     * @param reason      for people to read, at most 128 bytes in UTF-8; may be null.
     * @param command     calls the method that sends the command, on the client that it is given.
     * @return what that method returns.
     */
    public final long attributed(
        final String requestedBy, final String reason, final ToLongFunction<ExchangeCommands> command)
    {
        conversation.attribution().begin(requestedBy, reason);
        try
        {
            return command.applyAsLong(this);
        }
        finally
        {
            conversation.attribution().end();
        }
    }

    /**
     * Send a command with an idempotency key. If the exchange has a verdict for that key, the command has no effect:
     * the listener gets a copy report, and then that verdict. It needs the role GATEWAY, CASHIER or ADMIN. Below
     * feature level 5 the command is sent again without its key, and the listener is told so.
     *
     * @param key     of the request that the command stands for.
     * @param command calls one method of these commands; it may be {@link #attributed}.
     * @return the result of that method.
     */
    public final long idempotent(final RequestKey key, final ToLongFunction<ExchangeCommands> command)
    {
        conversation.requestKey().begin(key);
        try
        {
            return command.applyAsLong(this);
        }
        finally
        {
            conversation.requestKey().end();
        }
    }

    /**
     * Record a reject that the caller has decided itself, so that later copies of the request get it too. Answered by
     * one result: this code, or after a copy report the verdict that the request had already. It needs the role
     * GATEWAY and feature level 5.
     *
     * @param key  of the request.
     * @param code not NONE.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long rejectRequest(final RequestKey key, final RejectCode code)
    {
        return conversation.send(
            RejectRequestEncoder.TEMPLATE_ID, conversation.requestKey().rejectRequest(conversation, key, code));
    }

    /**
     * Send an order. Answered by execution reports, or by a result that refuses it. Its request time is later than
     * that of every order before it, which is how the exchange tells it from one that it has forgotten.
     *
     * @param request fields of the order.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newOrder(final OrderRequest request)
    {
        return conversation.sendOrder(
            NewOrderEncoder.TEMPLATE_ID, orders.newOrder(conversation.nextOrderTimeNs(), request),
            request.accountId);
    }

    /**
     * As {@link #newOrder}, but the client order id may be that of an order which its owner has cancelled. Sent for an
     * order of which the client does not know whether it was cancelled, it may place it a second time.
     *
     * @param request fields of the order.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newOrderAgain(final OrderRequest request)
    {
        return conversation.sendOrder(
            NewOrderAgainEncoder.TEMPLATE_ID, orders.newOrderAgain(conversation.nextOrderTimeNs(), request),
            request.accountId);
    }

    /**
     * Cancel an order, by its id or else by its client order id. Repeating a cancel is safe.
     *
     * @param accountId         whose order it is.
     * @param instrumentId      of the order.
     * @param orderId           of the order; {@link ExchangeClient#NULL_ID} or 0 to go by the client order id.
     * @param origClientOrderId the order's client order id; may be null when the order id is given.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long cancelOrder(
        final long accountId, final int instrumentId, final long orderId, final CharSequence origClientOrderId)
    {
        return conversation.sendOrder(
            CancelOrderEncoder.TEMPLATE_ID,
            orders.cancelOrder(requestTimeNs(), accountId, instrumentId, orderId, origClientOrderId), accountId);
    }

    /**
     * Send a stop order that follows the price and is triggered when that comes back. It begins to follow at its stop
     * price, or at once when it has none. Answered like {@link #newOrder}.
     *
     * @param request       a STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT or TAKE_PROFIT_LIMIT order by quantity, not GTD.
     * @param trailingDelta basis points that the price must come back, 10 to 2,000.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newTrailingStop(final OrderRequest request, final int trailingDelta)
    {
        return conversation.sendOrder(
            NewTrailingStopEncoder.TEMPLATE_ID,
            orders.newTrailingStop(conversation.nextOrderTimeNs(), request, trailingDelta, false), request.accountId);
    }

    /**
     * As {@link #newTrailingStop}, but its id may be that of an order which its owner has cancelled.
     *
     * @param request       of the order.
     * @param trailingDelta basis points that the price must come back, 10 to 2,000.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newTrailingStopAgain(final OrderRequest request, final int trailingDelta)
    {
        return conversation.sendOrder(
            NewTrailingStopEncoder.TEMPLATE_ID,
            orders.newTrailingStop(conversation.nextOrderTimeNs(), request, trailingDelta, true), request.accountId);
    }

    /**
     * Send several orders that depend on each other, all or none. Answered by an execution report for each, or by a
     * result that refuses them. Repeating it with the same ids is safe.
     *
     * @param request fields of the list and of its orders.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newOrderList(final OrderListRequest request)
    {
        return conversation.sendOrder(
            request.isPlainPair() ? NewOrderListEncoder.TEMPLATE_ID : NewLinkedOrdersEncoder.TEMPLATE_ID,
            orders.newOrderList(conversation.nextOrderTimeNs(), request),
            request.accountId);
    }

    /**
     * Cancel the open orders of a list. Answered by an execution report for each, or by a result that refuses it. By
     * the client's id only a list with an open order is found.
     *
     * @param accountId    whose list it is.
     * @param instrumentId of the list.
     * @param orderListId  of the list, which is that of its first order; {@link ExchangeClient#NULL_ID} or 0 to go by
     *                     the client's id.
     * @param clientListId the client's id of the list; may be null when the list id is given.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long cancelOrderList(
        final long accountId, final int instrumentId, final long orderListId, final CharSequence clientListId)
    {
        return conversation.sendOrder(
            CancelOrderListEncoder.TEMPLATE_ID,
            orders.cancelOrderList(requestTimeNs(), accountId, instrumentId, orderListId, clientListId), accountId);
    }

    /**
     * End an order and place another in its place, both or neither. Answered by execution reports on the new order, or
     * by a result that refuses it.
     *
     * @param request which order, and fields of the new one.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long replaceOrder(final ReplaceRequest request)
    {
        return conversation.sendOrder(
            ReplaceOrderEncoder.TEMPLATE_ID, orders.replaceOrder(conversation.nextOrderTimeNs(), request),
            request.accountId);
    }

    /**
     * Shrink an order in place; it keeps its priority. Answered by an execution report, or by a result that refuses it.
     *
     * @param accountId         whose order it is.
     * @param instrumentId      of the order.
     * @param orderId           of the order; {@link ExchangeClient#NULL_ID} or 0 to go by the client order id.
     * @param origClientOrderId the order's client order id; may be null when the order id is given.
     * @param quantity          the whole quantity that it is to have, what was filled included; mantissa.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long amendOrderQuantity(
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final long quantity)
    {
        return conversation.sendOrder(
            AmendOrderQuantityEncoder.TEMPLATE_ID,
            orders.amendOrder(requestTimeNs(), accountId, instrumentId, orderId, origClientOrderId, quantity),
            accountId);
    }

    /**
     * As {@link #amendOrderQuantity}, and the order gets another client order id.
     *
     * @param accountId         whose order it is.
     * @param instrumentId      of the order.
     * @param orderId           of the order; {@link ExchangeClient#NULL_ID} or 0 to go by the client order id.
     * @param origClientOrderId the order's client order id; may be null when the order id is given.
     * @param quantity          the whole quantity that it is to have, what was filled included; mantissa.
     * @param clientOrderId     that it is to have.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long amendAndRenameOrder(
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final long quantity,
        final CharSequence clientOrderId)
    {
        return conversation.sendOrder(
            AmendAndRenameOrderEncoder.TEMPLATE_ID,
            orders.amendAndRenameOrder(
                requestTimeNs(), accountId, instrumentId, orderId, origClientOrderId, quantity, clientOrderId),
            accountId);
    }

    /**
     * Give an order another price: it keeps its ids and what was filled, and queues behind all others there; it may
     * trade at once. Answered by execution reports, or by a result that refuses it. Of two moves the one that was
     * called for later counts, whichever arrives first.
     *
     * @param accountId         whose order it is.
     * @param instrumentId      of the order.
     * @param orderId           of the order; {@link ExchangeClient#NULL_ID} or 0 to go by the client order id.
     * @param origClientOrderId the order's client order id; may be null when the order id is given.
     * @param price             that it is to have; mantissa.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long moveOrder(
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final long price)
    {
        return conversation.sendOrder(
            MoveOrderEncoder.TEMPLATE_ID,
            orders.moveOrder(
                conversation.nextOrderTimeNs(), accountId, instrumentId, orderId, origClientOrderId, price),
            accountId);
    }

    /**
     * Cancel open orders of an account. Answered by one result with their number.
     *
     * @param accountId    whose orders.
     * @param instrumentId in which instrument; 0 for all.
     * @param side         of which side; null for both.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long massCancel(final long accountId, final int instrumentId, final Side side)
    {
        return conversation.sendAlone(
            MassCancelEncoder.TEMPLATE_ID, orders.massCancel(requestTimeNs(), accountId, instrumentId, side),
            accountId);
    }

    /**
     * Cancel open orders of an account after a while, unless this is called again before. One countdown of an account
     * is under way at a time. Answered by one result.
     *
     * @param accountId    whose orders.
     * @param instrumentId in which instrument; 0 for all. Each has a countdown of its own.
     * @param countdownNs  from the command on, at most a day; 0 ends the countdown.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long cancelAllAfter(final long accountId, final int instrumentId, final long countdownNs)
    {
        return conversation.sendAlone(
            CancelAllAfterEncoder.TEMPLATE_ID,
            orders.cancelAllAfter(requestTimeNs(), accountId, instrumentId, countdownNs),
            Conversation.countdownsOf(accountId));
    }

    /**
     * Ask for an order's state. Answered by a report with execType STATUS, or by UNKNOWN_ORDER.
     *
     * @param accountId     whose order it is.
     * @param instrumentId  of the order.
     * @param orderId       of the order; {@link ExchangeClient#NULL_ID} or 0 to go by the client order id.
     * @param clientOrderId of the order; may be null when the order id is given.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long queryOrder(
        final long accountId, final int instrumentId, final long orderId, final CharSequence clientOrderId)
    {
        return conversation.send(
            OrderQueryEncoder.TEMPLATE_ID, orders.orderQuery(accountId, instrumentId, orderId, clientOrderId));
    }

    /**
     * Create an account.
     *
     * @param accountId  of it, from 2.
     * @param feeGroupId 0 for the instruments' own rates.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long createAccount(final long accountId, final int feeGroupId)
    {
        return conversation.send(CreateAccountEncoder.TEMPLATE_ID, admin.createAccount(accountId, feeGroupId));
    }

    /**
     * Change an account's status or fee group, or cancel all of its orders. Answered by one result with the number of
     * orders that were cancelled.
     *
     * @param request what is to change.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long updateAccount(final AccountRequest request)
    {
        return conversation.sendAlone(
            UpdateAccountEncoder.TEMPLATE_ID, admin.updateAccount(request), request.accountId);
    }

    /**
     * Credit an account. The transfer id makes repeating it safe.
     *
     * @param accountId  to credit.
     * @param assetId    what is credited.
     * @param amount     minor units of the asset.
     * @param transferId unique per account, over all money commands: 1 to 36 of A-Z a-z 0-9 - _ . : /
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long deposit(
        final long accountId, final int assetId, final long amount, final CharSequence transferId)
    {
        return deposit(accountId, assetId, amount, transferId, NOW);
    }

    /**
     * Credit an account. The transfer id makes repeating it safe.
     *
     * @param accountId  to credit.
     * @param assetId    what is credited.
     * @param amount     minor units of the asset.
     * @param transferId unique per account, over all money commands: 1 to 36 of A-Z a-z 0-9 - _ . : /
     * @param requestTimeNs when this movement was first asked for, nanoseconds since the epoch, or {@link #NOW}. The
     *                      exchange knows a transfer id for seven days; what is repeated later is refused as stale by
     *                      this time, and by it alone.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long deposit(
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final long requestTimeNs)
    {
        return conversation.send(
            DepositEncoder.TEMPLATE_ID,
            money.deposit(timeOf(requestTimeNs), accountId, assetId, amount, transferId));
    }

    /**
     * Debit an account. The transfer id makes repeating it safe.
     *
     * @param accountId  to debit.
     * @param assetId    what is debited.
     * @param amount     minor units of the asset.
     * @param transferId unique per account, over all money commands: 1 to 36 of A-Z a-z 0-9 - _ . : /
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long withdraw(
        final long accountId, final int assetId, final long amount, final CharSequence transferId)
    {
        return withdraw(accountId, assetId, amount, transferId, NOW);
    }

    /**
     * Debit an account. The transfer id makes repeating it safe.
     *
     * @param accountId  to debit.
     * @param assetId    what is debited.
     * @param amount     minor units of the asset.
     * @param transferId unique per account, over all money commands: 1 to 36 of A-Z a-z 0-9 - _ . : /
     * @param requestTimeNs when this movement was first asked for, nanoseconds since the epoch, or {@link #NOW}. The
     *                      exchange knows a transfer id for seven days; what is repeated later is refused as stale by
     *                      this time, and by it alone.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long withdraw(
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final long requestTimeNs)
    {
        return conversation.send(
            WithdrawEncoder.TEMPLATE_ID,
            money.withdraw(timeOf(requestTimeNs), accountId, assetId, amount, transferId));
    }

    /**
     * Move money from one account to another, both or neither. The transfer id makes repeating it safe.
     *
     * @param request fields of the transfer.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long transfer(final TransferRequest request)
    {
        return conversation.send(TransferEncoder.TEMPLATE_ID, money.transfer(timeOf(request.requestTimeNs), request));
    }

    /**
     * First phase of a withdrawal: hold the amount until {@link #completeWithdrawal}. The transfer id makes repeating
     * it safe.
     *
     * @param accountId  to debit.
     * @param assetId    what is debited.
     * @param amount     minor units of the asset.
     * @param transferId unique per account, over all money commands: 1 to 36 of A-Z a-z 0-9 - _ . : /
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long holdWithdrawal(
        final long accountId, final int assetId, final long amount, final CharSequence transferId)
    {
        return holdWithdrawal(accountId, assetId, amount, transferId, NOW);
    }

    /**
     * First phase of a withdrawal: hold the amount until {@link #completeWithdrawal}. The transfer id makes repeating
     * it safe.
     *
     * @param accountId  to debit.
     * @param assetId    what is debited.
     * @param amount     minor units of the asset.
     * @param transferId unique per account, over all money commands: 1 to 36 of A-Z a-z 0-9 - _ . : /
     * @param requestTimeNs when this movement was first asked for, nanoseconds since the epoch, or {@link #NOW}. The
     *                      exchange knows a transfer id for seven days; what is repeated later is refused as stale by
     *                      this time, and by it alone.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long holdWithdrawal(
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final long requestTimeNs)
    {
        return conversation.send(
            HoldWithdrawalEncoder.TEMPLATE_ID,
            money.holdWithdrawal(timeOf(requestTimeNs), accountId, assetId, amount, transferId));
    }

    /**
     * Second phase of a withdrawal. Repeating it in the same way is safe.
     *
     * @param accountId  of the withdrawal.
     * @param transferId that it was held with.
     * @param isSettled  true: the money has left; false: it is given back.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long completeWithdrawal(
        final long accountId, final CharSequence transferId, final boolean isSettled)
    {
        return conversation.send(
            CompleteWithdrawalEncoder.TEMPLATE_ID,
            money.completeWithdrawal(requestTimeNs(), accountId, transferId, isSettled));
    }

    /**
     * Correct a balance. The transfer id makes repeating it safe.
     *
     * @param accountId  to correct.
     * @param assetId    what is corrected.
     * @param amount     minor units of the asset, added to what is available; negative takes away.
     * @param transferId unique per account, over all money commands: 1 to 36 of A-Z a-z 0-9 - _ . : /
     * @param note       why: 1 to 36 of the same characters.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long adjustBalance(
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final CharSequence note)
    {
        return adjustBalance(accountId, assetId, amount, transferId, note, NOW);
    }

    /**
     * Correct a balance. The transfer id makes repeating it safe.
     *
     * @param accountId  to correct.
     * @param assetId    what is corrected.
     * @param amount     minor units of the asset, added to what is available; negative takes away.
     * @param transferId unique per account, over all money commands: 1 to 36 of A-Z a-z 0-9 - _ . : /
     * @param note       why: 1 to 36 of the same characters.
     * @param requestTimeNs when this movement was first asked for, nanoseconds since the epoch, or {@link #NOW}. The
     *                      exchange knows a transfer id for seven days; what is repeated later is refused as stale by
     *                      this time, and by it alone.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long adjustBalance(
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final CharSequence note,
        final long requestTimeNs)
    {
        return conversation.send(
            AdjustBalanceEncoder.TEMPLATE_ID,
            money.adjustBalance(timeOf(requestTimeNs), accountId, assetId, amount, transferId, note));
    }

    /**
     * Ask for all balances of an account.
     *
     * @param accountId to ask for.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long queryBalances(final long accountId)
    {
        return conversation.send(BalanceQueryEncoder.TEMPLATE_ID, money.balanceQuery(accountId));
    }

    /**
     * Begin the cluster's life; the first command of all.
     *
     * @param chainId names the event chain, unsigned, not 0.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long genesis(final long chainId)
    {
        return conversation.send(GenesisAtLevelEncoder.TEMPLATE_ID, admin.genesis(chainId));
    }

    /**
     * Take the commands that later releases added. Send it after an upgrade, when every node runs the new release.
     *
     * @param featureLevel not lower than the cluster's; {@link io.lockstep.sbe.FeatureLevel#LATEST} for all commands.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setFeatureLevel(final int featureLevel)
    {
        return conversation.send(SetFeatureLevelEncoder.TEMPLATE_ID, admin.featureLevel(featureLevel));
    }

    /**
     * Create an asset.
     *
     * @param assetId from 1.
     * @param scale   decimals of the minor unit, 0 to 18.
     * @param code    1 to 16 of A-Z 0-9 _
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long createAsset(final int assetId, final int scale, final CharSequence code)
    {
        return conversation.send(CreateAssetEncoder.TEMPLATE_ID, admin.createAsset(assetId, scale, code));
    }

    /**
     * Create an instrument.
     *
     * @param request fields of the instrument.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long createInstrument(final InstrumentRequest request)
    {
        return conversation.send(CreateInstrumentEncoder.TEMPLATE_ID, admin.createInstrument(request));
    }

    /**
     * Give an instrument another status. Answered by one result with the number of orders that were cancelled.
     *
     * @param instrumentId of it.
     * @param status       from now on; DELISTED is final.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setInstrumentStatus(final int instrumentId, final InstrumentStatus status)
    {
        return conversation.sendAlone(
            SetInstrumentStatusEncoder.TEMPLATE_ID, admin.setInstrumentStatus(instrumentId, status),
            Conversation.ADMINISTRATION);
    }

    /**
     * Halt every instrument in which orders can trade. Answered by one result, a duplicate when there was none.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long haltTrading()
    {
        return conversation.sendAlone(
            HaltTradingEncoder.TEMPLATE_ID, admin.haltTrading(), Conversation.ADMINISTRATION);
    }

    /**
     * Set fee rates, from the next fill on.
     *
     * @param request whose, where, and how much.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setFees(final FeesRequest request)
    {
        return conversation.sendAlone(
            SetFeesEncoder.TEMPLATE_ID, admin.setFees(request), Conversation.ADMINISTRATION);
    }

    /**
     * Limit how many orders an account may place, by cluster time.
     *
     * @param accountId          whose limits, or {@link #ALL_ACCOUNTS}: of those that have none of their own.
     * @param ordersPer10Seconds most new orders in ten seconds; 0 for any, -1 for what all accounts may.
     * @param ordersPerDay       most new orders in a day in UTC; 0 for any, -1 for what all accounts may.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long setOrderRates(final long accountId, final int ordersPer10Seconds, final int ordersPerDay)
    {
        return conversation.sendAlone(
            SetOrderRatesEncoder.TEMPLATE_ID, admin.setOrderRates(accountId, ordersPer10Seconds, ordersPerDay),
            Conversation.ADMINISTRATION);
    }

    /**
     * Have every node hash its state at one log position.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long requestStateHash()
    {
        return conversation.send(StateHashRequestEncoder.TEMPLATE_ID, admin.stateHashRequest());
    }

    /**
     * Tell the exchange that all sinks hold all events up to one. Never answered, never sent again.
     *
     * @param eventSeq of the last event that is held durably.
     * @param position of the stream after it.
     * @return 0, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long settlementAck(final long eventSeq, final long position)
    {
        return conversation.sendUnanswered(admin.settlementAck(eventSeq, position));
    }
}
