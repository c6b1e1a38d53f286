package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.ReferenceDataCodec;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.Side;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** Renders a model's whole state as text, for comparing two models. */
public final class ModelText
{
    private ModelText()
    {
    }

    /** Parts by name: what belongs to nobody, accounts, and books with their levels. */
    public static Map<String, String> of(final ReadModel model)
    {
        final Map<String, String> parts = new TreeMap<>();
        final ModelSerializer image = ModelSerializer.empty();
        model.state().image(image);
        parts.put("common", text(image));
        for (final long accountId : accountIds(model))
        {
            model.state().imageOfAccount(image, accountId, true);
            parts.put("account " + accountId, text(image));
            parts.put("unfound orders " + accountId, unfound(model.account(accountId)));
        }
        for (final Instrument instrument : model.referenceData().instruments())
        {
            final int instrumentId = instrument.instrumentId();
            model.state().imageOfBook(image, instrumentId);
            parts.put("book " + instrumentId, text(image));
            parts.put("levels " + instrumentId, levels(model.book(instrumentId)));
        }
        return parts;
    }

    /** What a snapshot of a node has: all but what has ended, and times. */
    public static Map<String, String> present(final ReadModel model)
    {
        final Map<String, String> parts = new TreeMap<>();
        final ModelSerializer image = ModelSerializer.empty();
        ReferenceDataCodec.image(image, model.referenceData());
        parts.put("common", model.chainId() + " at " + model.eventSeq() + ' ' + text(image));
        for (final long accountId : accountIds(model))
        {
            final AccountView account = model.account(accountId);
            final StringBuilder text = new StringBuilder().append(account.status()).append(account.balances())
                .append(model.orderRates().of(accountId));
            model.referenceData().instruments().forEach((instrument) ->
                text.append(instrument.symbol()).append(model.fees(account, instrument)));
            account.openOrders((order) -> true).forEach((order) -> text.append('\n').append(order(order)));
            model.orderLists().lists(accountId, (list) -> !list.isDone()).forEach((list) -> text.append('\n')
                .append(list.orderListId()).append(list.contingencyType()).append(list.clientListId())
                .append(" since ").append(list.createTimeNs()));
            parts.put("account " + accountId, text.toString());
            parts.put("unfound orders " + accountId, unfound(account));
        }
        parts.put("withdrawals", model.waitingWithdrawals().after(WaitingWithdrawals.ALL_ACCOUNTS, 0, Integer.MAX_VALUE)
            .stream().map((it) -> it.accountId() + " " + it.transferId() + ' ' + it.assetId() + ' ' + it.amount())
            .toList().toString());
        model.referenceData().instruments().forEach((instrument) ->
            parts.put("levels " + instrument.instrumentId(), levels(model.book(instrument.instrumentId()))));
        return parts;
    }

    static long[] accountIds(final ReadModel model)
    {
        return model.state().accounts.stream().mapToLong(AccountView::accountId).toArray();
    }

    /** Open orders that are not found by the client's id. */
    private static String unfound(final AccountView account)
    {
        return account.openOrders((order) -> order != account.order(order.clientOrderId())).stream()
            .map(ModelText::order).toList().toString();
    }

    private static String order(final OrderInfo order)
    {
        return order.orderId() + " " + order.accountId() + ' ' + order.instrumentId() + ' ' + order.clientOrderId() +
            " at " + order.price() + " stop " + order.stopPrice() + " shows " + order.displayQuantity() +
            " of " + order.quantity() + ' ' + order.quoteQuantity() + " filled " + order.cumQuantity() + ' ' +
            order.cumQuoteAmount() + ' ' + order.status() + ' ' + order.side() + ' ' + order.orderType() + ' ' +
            order.timeInForce() + ' ' + order.selfTradePrevention() + " until " + order.expireTimeNs() +
            " since " + order.createTimeNs() + " waits " + (OrderInfo.NONE == order.workingTimeNs()) +
            " in list " + order.orderListId() + " trails " + order.trailingDelta() + " fields " +
            order.extras().fields() + " less " + order.preventedQuantity();
    }

    private static String text(final ModelSerializer image)
    {
        final String text = Arrays.toString(Arrays.copyOf(image.array(), image.length()));
        image.clear();
        return text;
    }

    static String levels(final BookView book)
    {
        final StringBuilder text = new StringBuilder();
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            book.levels(side, Integer.MAX_VALUE, (price, quantity) -> text.append(side).append(' ').append(price)
                .append(": ").append(quantity).append(" in ").append(book.orderCount(side, price)).append('\n'));
        }
        return text.toString();
    }
}
