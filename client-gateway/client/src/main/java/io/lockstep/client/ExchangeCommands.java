package io.lockstep.client;

import io.lockstep.sbe.ReplyOptions;
import io.lockstep.sbe.client.AdjustBalanceEncoder;
import io.lockstep.sbe.client.AmendAndRenameOrderEncoder;
import io.lockstep.sbe.client.AmendOrderQuantityEncoder;
import io.lockstep.sbe.client.AssetQueryEncoder;
import io.lockstep.sbe.client.BalanceQueryEncoder;
import io.lockstep.sbe.client.CancelAllAfterEncoder;
import io.lockstep.sbe.client.CancelConnectionOrdersEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.InstrumentQueryEncoder;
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
import io.lockstep.sbe.client.SetMakerProtectionEncoder;
import io.lockstep.sbe.client.TransferEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import org.agrona.concurrent.EpochNanoClock;

import java.util.function.ToLongFunction;

/**
 * The exchange's commands, one method each. A method returns the command's correlation id, or {@link
 * ExchangeClient#BACK_PRESSURED} or {@link ExchangeClient#NOT_CONNECTED} if nothing was sent. Request objects are not
 * retained.
 * <p>
 * A resend must not undo a later command. The exchange deduplicates orders and money movements by their ids. Commands
 * that overwrite state have no such id, so only one of them is in flight at a time. While {@link #massCancel} or {@link
 * #updateAccount} awaits its response, the account's orders are back pressured. While {@link #setInstrumentStatus},
 * {@link #updateInstrument}, {@link #resumeTrading}, {@link #setFees}, {@link #setOrderRates}, {@link #setOrderLimits},
 * {@link #setFillLimit} or {@link #setReferencePrice} awaits its response, further calls of these methods and of
 * {@link #haltTrading} are back pressured.
 */
public abstract class ExchangeCommands extends ControlCommands
{
    /** The request time for the first attempt of a money movement: the client uses its current time. */
    public static final long NOW = 0;

    /** The account id that selects the exchange-wide limits in {@link #setOrderRates}. */
    public static final long ALL_ACCOUNTS = 0;

    private final DepositEncoder deposit = new DepositEncoder();
    private final WithdrawEncoder withdraw = new WithdrawEncoder();
    private final TransferEncoder transfer = new TransferEncoder();
    private final HoldWithdrawalEncoder holdWithdrawal = new HoldWithdrawalEncoder();
    private final CompleteWithdrawalEncoder completeWithdrawal = new CompleteWithdrawalEncoder();
    private final AdjustBalanceEncoder adjustBalance = new AdjustBalanceEncoder();
    private final InstrumentQueryEncoder instrumentQuery = new InstrumentQueryEncoder();
    private final AssetQueryEncoder assetQuery = new AssetQueryEncoder();
    private final BalanceQueryEncoder balanceQuery = new BalanceQueryEncoder();
    private final CancelConnectionOrdersEncoder cancelConnectionOrders = new CancelConnectionOrdersEncoder();
    private final SetMakerProtectionEncoder setMakerProtection = new SetMakerProtectionEncoder();
    private final Conversation tracker;
    private final EpochNanoClock epochNanoClock;
    private final OrderEncoder orders;

    ExchangeCommands(final Conversation tracker, final EpochNanoClock epochNanoClock)
    {
        super(tracker);
        this.tracker = tracker;
        this.epochNanoClock = epochNanoClock;
        this.orders = new OrderEncoder(tracker);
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
     * Sends a command in an envelope with audit information, which the exchange records before the command's effects.
     * Below feature level 4 the exchange rejects the envelope. The client then resends the command without the
     * envelope, so commands sent in the meantime overtake it.
     *
     * @param requestedBy a person or an API key: 1 to 64 printable ASCII characters.
     * @param reason free text of at most 128 bytes in UTF-8; may be null.
     * @param command a function that sends exactly one command through its argument.
     * @return the result of {@code command}.
     */
    public final long attributed(
        final String requestedBy, final String reason, final ToLongFunction<ExchangeCommands> command)
    {
        tracker.attribution().begin(requestedBy, reason);
        try
        {
            return command.applyAsLong(this);
        }
        finally
        {
            tracker.attribution().end();
        }
    }

    /**
     * Sends a command with an idempotency key. If the exchange already has a result for that key, the command has no
     * effect: the listener gets {@link ExchangeListener#onCopyReport}, and then the original result. Requires the role
     * GATEWAY, CASHIER or ADMIN. Below feature level 5 the client resends the command without its key, and notifies the
     * listener.
     *
     * @param key identifies the request that the command carries out.
     * @param command a function that sends exactly one command through its argument, directly or with {@link
     *     #attributed}.
     * @return the result of {@code command}.
     */
    public final long idempotent(final RequestKey key, final ToLongFunction<ExchangeCommands> command)
    {
        return idempotent(key, ReplyOptions.NONE, command);
    }

    /** As {@link #idempotent(RequestKey, ToLongFunction)}, with the bits of {@link ReplyOptions}. */
    public final long idempotent(
        final RequestKey key, final int replyOptions, final ToLongFunction<ExchangeCommands> command)
    {
        tracker.requestKey().begin(key, replyOptions);
        try
        {
            return command.applyAsLong(this);
        }
        finally
        {
            tracker.requestKey().end();
        }
    }

    /**
     * Records that the caller has rejected a request, so that retries of the request get the same reject. The response
     * is one result with this code. If the key already has a result, the response is {@link
     * ExchangeListener#onCopyReport} and that original result. Requires the role GATEWAY and feature level 5.
     *
     * @param code any code but NONE.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long rejectRequest(final RequestKey key, final RejectCode code)
    {
        return tracker.send(
            RejectRequestEncoder.TEMPLATE_ID, tracker.requestKey().rejectRequest(tracker, key, code));
    }

    /**
     * Places an order. The response is one or more execution reports, or a result that rejects the order. The client
     * gives its orders strictly increasing request times. They let the exchange distinguish a new order from the resend
     * of a closed order that the exchange no longer remembers.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newOrder(final OrderRequest request)
    {
        return tracker.sendOrder(
            NewOrderEncoder.TEMPLATE_ID, orders.newOrder(tracker.orderTimeNs(request.requestTimeNs), request),
            request.accountId);
    }

    /**
     * Like {@link #newOrder}, but may reuse the client order id of an order that its owner has cancelled. Do not use it
     * to retry an order that may have been cancelled: it could be placed twice.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newOrderAgain(final OrderRequest request)
    {
        return tracker.sendOrder(
            NewOrderAgainEncoder.TEMPLATE_ID,
            orders.newOrderAgain(tracker.orderTimeNs(request.requestTimeNs), request),
            request.accountId);
    }

    /**
     * Cancels an order, by order id or client order id. A cancel is idempotent.
     *
     * @param orderId {@link ExchangeClient#NULL_ID} or 0 to use the client order id.
     * @param origClientOrderId may be null if the order id is given.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long cancelOrder(
        final long accountId, final int instrumentId, final long orderId, final CharSequence origClientOrderId)
    {
        return cancelOrder(accountId, instrumentId, orderId, origClientOrderId, null);
    }

    /**
     * Like {@link #cancelOrder(long, int, long, CharSequence)}, with an id for the cancel itself.
     *
     * @param cancelClientOrderId recorded in a CancelRequested event, which needs feature level 6; may be null.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long cancelOrder(
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final CharSequence cancelClientOrderId)
    {
        return tracker.sendOrder(
            CancelOrderEncoder.TEMPLATE_ID,
            orders.cancelOrder(
                requestTimeNs(), accountId, instrumentId, orderId, origClientOrderId, cancelClientOrderId), accountId);
    }

    /**
     * Places a trailing stop. It starts to trail at its stop price, or at once if it has none, and triggers when the
     * price reverses by the trailing delta. The response is as for {@link #newOrder}.
     *
     * @param request a STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT or TAKE_PROFIT_LIMIT order by base quantity; not GTD.
     * @param trailingDelta in basis points, 10 to 2,000.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newTrailingStop(final OrderRequest request, final int trailingDelta)
    {
        return tracker.sendOrder(
            NewTrailingStopEncoder.TEMPLATE_ID,
            orders.newTrailingStop(tracker.orderTimeNs(request.requestTimeNs), request, trailingDelta, false),
            request.accountId);
    }

    /**
     * Like {@link #newTrailingStop}, but may reuse the client order id of an order that its owner has cancelled.
     *
     * @param trailingDelta in basis points, 10 to 2,000.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newTrailingStopAgain(final OrderRequest request, final int trailingDelta)
    {
        return tracker.sendOrder(
            NewTrailingStopEncoder.TEMPLATE_ID,
            orders.newTrailingStop(tracker.orderTimeNs(request.requestTimeNs), request, trailingDelta, true),
            request.accountId);
    }

    /**
     * Places an order list atomically. The response is an execution report for each order, or a result that rejects the
     * list. Repeating it with the same ids is idempotent.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long newOrderList(final OrderListRequest request)
    {
        return tracker.sendOrder(
            request.isPlainPair() ? NewOrderListEncoder.TEMPLATE_ID : NewLinkedOrdersEncoder.TEMPLATE_ID,
            orders.newOrderList(tracker.orderTimeNs(request.requestTimeNs), request),
            request.accountId);
    }

    /**
     * Cancels the open orders of a list. The response is an execution report for each, or a result that rejects the
     * command. The client list id finds only lists with an open order.
     *
     * @param orderListId the id of the list's first order; {@link ExchangeClient#NULL_ID} or 0 to use the client list
     *     id.
     * @param clientListId may be null if the list id is given.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long cancelOrderList(
        final long accountId, final int instrumentId, final long orderListId, final CharSequence clientListId)
    {
        return cancelOrderList(accountId, instrumentId, orderListId, clientListId, null);
    }

    /**
     * Like {@link #cancelOrderList(long, int, long, CharSequence)}, with an id for the cancel itself.
     *
     * @param cancelClientOrderId recorded in a CancelRequested event, which needs feature level 6; may be null.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long cancelOrderList(
        final long accountId,
        final int instrumentId,
        final long orderListId,
        final CharSequence clientListId,
        final CharSequence cancelClientOrderId)
    {
        return tracker.sendOrder(
            CancelOrderListEncoder.TEMPLATE_ID,
            orders.cancelOrderList(
                requestTimeNs(), accountId, instrumentId, orderListId, clientListId, cancelClientOrderId), accountId);
    }

    /**
     * Atomically cancels an order and places a new one. The response is the new order's execution reports, or a result
     * that rejects the command.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long replaceOrder(final ReplaceRequest request)
    {
        return tracker.sendOrder(
            ReplaceOrderEncoder.TEMPLATE_ID, orders.replaceOrder(tracker.orderTimeNs(request.requestTimeNs), request),
            request.accountId);
    }

    /**
     * Atomically replaces an account's quotes in one instrument. A level that is unchanged or only shrinks keeps its
     * time priority, and one that would take liquidity is left out. The response is one {@link
     * ExchangeListener#onQuoteReport}, or a result that rejects the command and leaves the old quotes in the book.
     * Needs feature level 7.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long replaceQuotes(final QuoteRequest request)
    {
        return tracker.sendQuotes(
            orders.replaceQuotes(tracker.nextOrderTimeNs(), request), request.accountId, request.levelCount);
    }

    /**
     * Reduces an order's quantity, keeping its time priority. The response is an execution report, or a result that
     * rejects the command.
     *
     * @param orderId {@link ExchangeClient#NULL_ID} or 0 to use the client order id.
     * @param origClientOrderId may be null if the order id is given.
     * @param quantity the new total quantity, including the filled part, as a mantissa.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long amendOrderQuantity(
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final long quantity)
    {
        return tracker.sendOrder(
            AmendOrderQuantityEncoder.TEMPLATE_ID,
            orders.amendOrder(requestTimeNs(), accountId, instrumentId, orderId, origClientOrderId, quantity),
            accountId);
    }

    /**
     * Like {@link #amendOrderQuantity}, and also gives the order a new client order id.
     *
     * @param orderId {@link ExchangeClient#NULL_ID} or 0 to use the client order id.
     * @param origClientOrderId may be null if the order id is given.
     * @param quantity the new total quantity, including the filled part, as a mantissa.
     * @param clientOrderId the new client order id.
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
        return tracker.sendOrder(
            AmendAndRenameOrderEncoder.TEMPLATE_ID,
            orders.amendAndRenameOrder(
                requestTimeNs(), accountId, instrumentId, orderId, origClientOrderId, quantity, clientOrderId),
            accountId);
    }

    /**
     * Changes an order's price. The order keeps its ids and fills, loses its time priority, and may trade at once. The
     * response is one or more execution reports, or a result that rejects the command. Of two moves, the one with the
     * later request time wins, regardless of arrival order.
     *
     * @param orderId {@link ExchangeClient#NULL_ID} or 0 to use the client order id.
     * @param origClientOrderId may be null if the order id is given.
     * @param price the new price, as a mantissa.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long moveOrder(
        final long accountId,
        final int instrumentId,
        final long orderId,
        final CharSequence origClientOrderId,
        final long price)
    {
        return tracker.sendOrder(
            MoveOrderEncoder.TEMPLATE_ID,
            orders.moveOrder(
                tracker.nextOrderTimeNs(), accountId, instrumentId, orderId, origClientOrderId, price),
            accountId);
    }

    /**
     * Cancels an account's open orders. The response is one result with the number of cancelled orders.
     *
     * @param instrumentId 0 for all instruments.
     * @param side null for both sides.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long massCancel(final long accountId, final int instrumentId, final Side side)
    {
        return tracker.sendExclusive(
            MassCancelEncoder.TEMPLATE_ID, orders.massCancel(requestTimeNs(), accountId, instrumentId, side),
            accountId);
    }

    /**
     * Arms a dead man's switch: the account's open orders are cancelled unless this is called again in time. Only one
     * such command per account is in flight at a time. The response is one result.
     *
     * @param instrumentId 0 for all instruments. Each value has its own timer.
     * @param countdownNs the delay from this command, at most a day; 0 disarms the switch.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long cancelAllAfter(final long accountId, final int instrumentId, final long countdownNs)
    {
        return tracker.sendExclusive(
            CancelAllAfterEncoder.TEMPLATE_ID,
            orders.cancelAllAfter(requestTimeNs(), accountId, instrumentId, countdownNs),
            Conversation.countdownsOf(accountId));
    }

    /**
     * Cancels an account's orders that have this connection id among their {@link OrderRequest#field fields}. It is
     * meant for a program, such as a gateway, that places orders for its own client connections. Needs feature level 8.
     */
    public final long cancelConnectionOrders(final long accountId, final long connectionId)
    {
        Arguments.id("accountId", accountId);
        tracker.begin(cancelConnectionOrders)
            .accountId(accountId)
            .connectionId(connectionId)
            .requestTimeNs(requestTimeNs());
        return tracker.sendExclusive(cancelConnectionOrders, accountId);
    }

    /**
     * Sets or resets maker protection. If the account's quotes and post-only orders in the instrument trade more than
     * the quantity within the interval, they are cancelled, and new ones are rejected until the next call. Needs
     * feature level 8.
     *
     * @param maxQuantity a mantissa; 0 removes the protection.
     */
    public final long setMakerProtection(
        final long accountId, final int instrumentId, final long maxQuantity, final long intervalNs)
    {
        Arguments.id("accountId", accountId);
        Arguments.id("instrumentId", instrumentId);
        tracker.begin(setMakerProtection)
            .accountId(accountId)
            .maxQuantity(maxQuantity)
            .intervalNs(intervalNs)
            .requestTimeNs(requestTimeNs())
            .instrumentId(instrumentId);
        return tracker.sendExclusive(setMakerProtection, accountId);
    }

    /**
     * Queries an order. The response is an execution report with execType STATUS, or the result UNKNOWN_ORDER.
     *
     * @param orderId {@link ExchangeClient#NULL_ID} or 0 to use the client order id.
     * @param clientOrderId may be null if the order id is given.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long queryOrder(
        final long accountId, final int instrumentId, final long orderId, final CharSequence clientOrderId)
    {
        return tracker.send(
            OrderQueryEncoder.TEMPLATE_ID, orders.orderQuery(accountId, instrumentId, orderId, clientOrderId));
    }

    /**
     * Credits an account. The transfer id makes the command idempotent.
     *
     * @param amount in minor units of the asset.
     * @param transferId unique across the account's money commands: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . :
     *     /}.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long deposit(
        final long accountId, final int assetId, final long amount, final CharSequence transferId)
    {
        return deposit(accountId, assetId, amount, transferId, NOW);
    }

    /**
     * Credits an account. The transfer id makes the command idempotent.
     *
     * @param amount in minor units of the asset.
     * @param transferId unique across the account's money commands: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . :
     *     /}.
     * @param requestTimeNs the epoch time of the first attempt, or {@link #NOW}. Transfer ids are deduplicated for
     *     seven days; after that, only this time lets the exchange reject a retry as stale.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long deposit(
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final long requestTimeNs)
    {
        checkMovement(accountId, assetId, transferId);

        tracker.begin(deposit)
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(timeOf(requestTimeNs))
            .assetId(assetId)
            .transferId(transferId);
        return tracker.send(deposit);
    }

    /**
     * Debits an account. The transfer id makes the command idempotent.
     *
     * @param amount in minor units of the asset.
     * @param transferId unique across the account's money commands: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . :
     *     /}.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long withdraw(
        final long accountId, final int assetId, final long amount, final CharSequence transferId)
    {
        return withdraw(accountId, assetId, amount, transferId, NOW);
    }

    /**
     * Debits an account. The transfer id makes the command idempotent.
     *
     * @param amount in minor units of the asset.
     * @param transferId unique across the account's money commands: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . :
     *     /}.
     * @param requestTimeNs the epoch time of the first attempt, or {@link #NOW}. Transfer ids are deduplicated for
     *     seven days; after that, only this time lets the exchange reject a retry as stale.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long withdraw(
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final long requestTimeNs)
    {
        checkMovement(accountId, assetId, transferId);

        tracker.begin(withdraw)
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(timeOf(requestTimeNs))
            .assetId(assetId)
            .transferId(transferId);
        return tracker.send(withdraw);
    }

    /**
     * Atomically moves money between two accounts. The transfer id makes the command idempotent.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long transfer(final TransferRequest request)
    {
        Arguments.id("toAccountId", request.toAccountId);
        checkMovement(request.accountId, request.assetId, request.transferId);

        tracker.begin(transfer)
            .accountId(request.accountId)
            .toAccountId(request.toAccountId)
            .amount(request.amount)
            .requestTimeNs(timeOf(request.requestTimeNs))
            .assetId(request.assetId)
            .transferId(request.transferId);
        return tracker.send(transfer);
    }

    /**
     * Starts a two-phase withdrawal: holds the amount until {@link #completeWithdrawal}. The transfer id makes the
     * command idempotent.
     *
     * @param amount in minor units of the asset.
     * @param transferId unique across the account's money commands: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . :
     *     /}.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long holdWithdrawal(
        final long accountId, final int assetId, final long amount, final CharSequence transferId)
    {
        return holdWithdrawal(accountId, assetId, amount, transferId, NOW);
    }

    /**
     * Starts a two-phase withdrawal: holds the amount until {@link #completeWithdrawal}. The transfer id makes the
     * command idempotent.
     *
     * @param amount in minor units of the asset.
     * @param transferId unique across the account's money commands: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . :
     *     /}.
     * @param requestTimeNs the epoch time of the first attempt, or {@link #NOW}. Transfer ids are deduplicated for
     *     seven days; after that, only this time lets the exchange reject a retry as stale.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long holdWithdrawal(
        final long accountId,
        final int assetId,
        final long amount,
        final CharSequence transferId,
        final long requestTimeNs)
    {
        checkMovement(accountId, assetId, transferId);

        tracker.begin(holdWithdrawal)
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(timeOf(requestTimeNs))
            .assetId(assetId)
            .transferId(transferId);
        return tracker.send(holdWithdrawal);
    }

    /**
     * Completes a two-phase withdrawal. Repeating it with the same arguments is idempotent.
     *
     * @param transferId the id given to {@link #holdWithdrawal}.
     * @param isSettled true if the money has been paid out; false to release it back to the account.
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long completeWithdrawal(
        final long accountId, final CharSequence transferId, final boolean isSettled)
    {
        Arguments.id("accountId", accountId);
        Arguments.requestId("transferId", transferId);

        tracker.begin(completeWithdrawal)
            .accountId(accountId)
            .requestTimeNs(requestTimeNs())
            .settle(isSettled ? Bool.TRUE : Bool.FALSE)
            .transferId(transferId);
        return tracker.send(completeWithdrawal);
    }

    /**
     * Corrects a balance. The transfer id makes the command idempotent.
     *
     * @param amount in minor units, added to the available balance; may be negative.
     * @param transferId unique across the account's money commands: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . :
     *     /}.
     * @param note the reason, in the same format as the transfer id.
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
     * Corrects a balance. The transfer id makes the command idempotent.
     *
     * @param amount in minor units, added to the available balance; may be negative.
     * @param transferId unique across the account's money commands: 1 to 36 characters of {@code A-Z a-z 0-9 - _ . :
     *     /}.
     * @param note the reason, in the same format as the transfer id.
     * @param requestTimeNs the epoch time of the first attempt, or {@link #NOW}. Transfer ids are deduplicated for
     *     seven days; after that, only this time lets the exchange reject a retry as stale.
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
        checkMovement(accountId, assetId, transferId);
        Arguments.requestId("note", note);

        tracker.begin(adjustBalance)
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(timeOf(requestTimeNs))
            .assetId(assetId)
            .transferId(transferId)
            .note(note);
        return tracker.send(adjustBalance);
    }

    /**
     * Queries all balances of an account.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long queryBalances(final long accountId)
    {
        Arguments.id("accountId", accountId);

        tracker.begin(balanceQuery)
            .accountId(accountId);
        return tracker.send(balanceQuery);
    }

    /**
     * Looks up an instrument by its symbol, in which underscores are optional. It needs feature level 9.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long queryInstrument(final CharSequence symbol)
    {
        Arguments.code("symbol", symbol);
        return tracker.send(
            tracker.begin(instrumentQuery).instrumentId(InstrumentQueryEncoder.instrumentIdNullValue()).symbol(symbol));
    }

    /** As {@link #queryInstrument(CharSequence)}, by its id. */
    public final long queryInstrument(final int instrumentId)
    {
        Arguments.id("instrumentId", instrumentId);
        return tracker.send(tracker.begin(instrumentQuery).instrumentId(instrumentId).symbol(""));
    }

    /**
     * Looks up an asset's code and scale. It needs feature level 9.
     *
     * @return the correlation id, or BACK_PRESSURED or NOT_CONNECTED.
     */
    public final long queryAsset(final int assetId)
    {
        Arguments.id("assetId", assetId);
        return tracker.send(tracker.begin(assetQuery).assetId(assetId));
    }

    private static void checkMovement(final long accountId, final int assetId, final CharSequence transferId)
    {
        Arguments.id("accountId", accountId);
        Arguments.id("assetId", assetId);
        Arguments.requestId("transferId", transferId);
    }
}
