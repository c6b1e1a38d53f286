package io.lockstep.deploy.checker;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderListRequest;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.QuoteRequest;
import io.lockstep.client.ReplaceRequest;
import io.lockstep.client.TransferRequest;
import io.lockstep.sbe.common.Side;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Maps a request to the {@link ExchangeClient} method that an application would call. */
final class SbeRequestMapper
{
    private SbeRequestMapper()
    {
    }

    /** Returns the correlation id; negative if the request was not sent. */
    static long send(final ExchangeClient client, final Request request)
    {
        final Action action = request.actions().get(0);
        if (action instanceof Action.Money money)
        {
            return money(client, money, TimeUnit.MILLISECONDS.toNanos(request.timestampMs()));
        }
        final long accountId = action.accountId();
        final int market = ((Action.InMarket)action).instrumentId();
        final long orderId = request.target().orderId();
        final String clientId = 0 == orderId ? request.target().clientId() : null;
        return switch (request.kind())
        {
            case CANCEL -> client.cancelOrder(accountId, market, orderId, clientId);
            case CANCEL_LIST -> client.cancelOrderList(accountId, market, orderId, clientId);
            case CANCEL_ALL -> client.massCancel(accountId, market, null);
            case AMEND ->
                client.amendOrderQuantity(accountId, market, orderId, clientId, ((Action.Amend)action).quantity());
            case AMEND_AND_RENAME -> client.amendAndRenameOrder(accountId, market, orderId, clientId,
                ((Action.Amend)action).quantity(), ((Action.Amend)action).newId());
            case MOVE -> client.moveOrder(accountId, market, orderId, clientId, ((Action.Move)action).price());
            case QUOTES -> client.replaceQuotes(quotes((Action.Quotes)action));
            case REPLACE -> client.replaceOrder(new ReplaceRequest().order(order((Action.Place)action))
                .orderId(orNull(orderId)).origClientOrderId(null == clientId ? "" : clientId));
            case OCO, OTO, OTOCO -> client.newOrderList(list((Action.PlaceList)action));
            case READ_ORDER -> client.queryOrder(accountId, market, orderId, clientId);
            case READ_BALANCES -> client.queryBalances(accountId);
            case TRAILING_STOP -> client.newTrailingStop(
                order((Action.Place)action), ((Action.Place)action).terms().trailingDelta());
            default -> client.newOrder(order((Action.Place)action));
        };
    }

    private static OrderRequest order(final Action.Place place)
    {
        return terms(place.terms(), new OrderRequest()).accountId(place.accountId()).instrumentId(place.instrumentId())
            .selfTradePrevention(AccountClient.selfTradePrevention(place.accountId()));
    }

    private static QuoteRequest quotes(final Action.Quotes quotes)
    {
        final QuoteRequest request =
            new QuoteRequest().accountId(quotes.accountId()).instrumentId(quotes.instrumentId());
        for (final OrderTerms level : quotes.levels())
        {
            if (Side.BUY == level.side())
            {
                request.bid(level.price(), level.quantity());
            }
            else
            {
                request.ask(level.price(), level.quantity());
            }
        }
        return request;
    }

    private static OrderListRequest list(final Action.PlaceList list)
    {
        final OrderListRequest request = new OrderListRequest().accountId(list.accountId())
            .instrumentId(list.instrumentId()).contingencyType(list.type()).clientListId(list.listId())
            .selfTradePrevention(AccountClient.selfTradePrevention(list.accountId()));
        final List<OrderRequest> orders = List.of(request.first(), request.second(), request.third());
        for (int i = 0; i < list.orders().size(); i++)
        {
            terms(list.orders().get(i), orders.get(i));
        }
        return request;
    }

    private static OrderRequest terms(final OrderTerms terms, final OrderRequest into)
    {
        return into.clientOrderId(terms.clientOrderId()).side(terms.side()).orderType(terms.type())
            .timeInForce(terms.timeInForce()).price(orNull(terms.price())).quantity(orNull(terms.quantity()))
            .quoteQuantity(orNull(terms.quoteQuantity())).stopPrice(orNull(terms.stopPrice()))
            .displayQuantity(orNull(terms.displayQuantity()))
            .expireTimeNs(orNull(TimeUnit.MILLISECONDS.toNanos(terms.expireTimeMs())));
    }

    private static long money(final ExchangeClient client, final Action.Money money, final long timeNs)
    {
        final long accountId = money.accountId();
        final String id = money.transferId();
        return switch (money.reason())
        {
            case DEPOSIT -> client.deposit(accountId, money.assetId(), money.amount(), id, timeNs);
            case WITHDRAWAL -> client.withdraw(accountId, money.assetId(), money.amount(), id, timeNs);
            case WITHDRAWAL_HOLD -> client.holdWithdrawal(accountId, money.assetId(), money.amount(), id, timeNs);
            case WITHDRAWAL_SETTLE -> client.completeWithdrawal(accountId, id, true);
            case WITHDRAWAL_RELEASE -> client.completeWithdrawal(accountId, id, false);
            default -> client.transfer(new TransferRequest().accountId(accountId).toAccountId(money.toAccountId())
                .assetId(money.assetId()).amount(money.amount()).transferId(id).requestTimeNs(timeNs));
        };
    }

    /**
     * Returns true if the caller sets the request time, and so can send an exact copy of the request. For all other
     * kinds, {@link ExchangeClient} sets the time, so only its automatic resends are exact copies.
     */
    static boolean canCopy(final RequestKind kind)
    {
        return RequestKind.DEPOSIT == kind || RequestKind.WITHDRAWAL == kind || RequestKind.HOLD == kind ||
            RequestKind.TRANSFER == kind;
    }

    private static long orNull(final long value)
    {
        return 0 == value ? OrderRequest.NULL_VALUE : value;
    }
}
