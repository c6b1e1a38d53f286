package io.lockstep.core.reference;

import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.command.WithdrawalCompletion;

import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Formats orders and money in the syntax of the scenario tables, for failure reports.
 * Prices and quantities are mantissas; times and instruments, which the tables omit, are appended.
 */
final class CommandText
{
    private CommandText()
    {
    }

    /** A line each. */
    static String of(final List<Command> commands)
    {
        final StringBuilder text = new StringBuilder();
        commands.forEach(command -> text.append(command.text()).append('\n'));
        return text.toString();
    }

    private static String option(final String name, final long value)
    {
        return NULL_VALUE == value ? "" : " " + name + ":" + value;
    }

    private static String target(final OrderReference target)
    {
        return target.accountId + " " +
            (NULL_VALUE == target.orderId ? target.clientOrderId.toString() : "#" + target.orderId);
    }

    private static String order(final PlaceOrder order)
    {
        final String quantity = NULL_VALUE == order.quantity ? "" : Long.toString(order.quantity);
        final String price = NULL_VALUE == order.price ? "" : "@" + order.price;
        final String quote = NULL_VALUE == order.quoteQuantity ? "" :
            (quantity.isEmpty() && price.isEmpty() ? "" : "/") + "quote:" + order.quoteQuantity;
        return order.orderType + "/" + order.timeInForce + "/" + order.selfTradePrevention + " " +
            quantity + price + quote + option("stop", order.stopPrice) + option("show", order.displayQuantity) +
            option("expires", order.expireTimeNs) + ModelOrderHandler.options(order) +
            " instrument:" + order.instrumentId +
            " requested:" + order.requestTimeNs;
    }

    private static String money(final String word, final MoneyCommand command)
    {
        return word + " " + command.accountId + " asset " + command.assetId + " amount " + command.amount + " id " +
            (command.transferId.isEmpty() ? "-" : command.transferId) + " requested:" + command.requestTimeNs;
    }

    static String placeOrder(final PlaceOrder command)
    {
        return (command.mayReuseId ? "place again " : "place ") + command.accountId + " " + command.clientOrderId +
            " " + command.side + " " + order(command) + (command.isIdFreedByClose ? " binance" : "");
    }

    static String cancelOrder(final OrderReference command)
    {
        return "cancel " + target(command) + " instrument:" + command.instrumentId;
    }

    static String placeTrailingStop(final PlaceTrailingStop command)
    {
        return (command.order.mayReuseId ? "trail again " : "trail ") + command.trailingBps + " " +
            command.order.accountId + " " + command.order.clientOrderId + " " + command.order.side + " " +
            order(command.order);
    }

    static String placeOrderList(final PlaceOrderList command)
    {
        final StringBuilder text = new StringBuilder("place-list ")
            .append(command.accountId).append(' ').append(command.clientListId).append(' ')
            .append(command.contingencyType);
        final int count = null == command.contingencyType ? 2 : command.contingencyType.orderCount();
        for (int i = 0; i < count; i++)
        {
            final PlaceOrder listed = command.orders[i];
            text.append(" [").append(0 == command.trailingBps[i] ? "" : "trail:" + command.trailingBps[i] + " ")
                .append(listed.clientOrderId).append(' ').append(listed.side).append(' ')
                .append(order(listed)).append(']');
        }
        return text.toString();
    }

    static String cancelOrderList(final ListReference command)
    {
        return "cancel-list " + command.accountId + " " +
            (NULL_VALUE == command.listId ? command.clientListId.toString() : "#" + command.listId) +
            " instrument:" + command.instrumentId;
    }

    static String replaceOrder(final ReplaceOrder command)
    {
        return "replace " + target(command.target) + " " + command.replacement.clientOrderId + " " +
            order(command.replacement);
    }

    static String amendOrder(final AmendOrder command)
    {
        return "amend " + target(command.target) + " " + command.quantity + " instrument:" +
            command.target.instrumentId +
            (command.newClientOrderId.isEmpty() ? "" : " as " + command.newClientOrderId);
    }

    static String moveOrder(final MoveOrder command)
    {
        return "move " + target(command.target) + " " + command.price + " instrument:" + command.target.instrumentId +
            " time:" + command.requestTimeNs;
    }

    static String replaceQuotes(final ReplaceQuotes command)
    {
        final StringBuilder text = new StringBuilder("quotes " + command.accountId);
        for (int i = 0; i < command.storedCount(); i++)
        {
            final ReplaceQuotes.Level level = command.levels[i];
            text.append(' ').append(level.side).append(' ').append(level.quantity).append('@').append(level.price);
        }
        return text + " levels:" + command.levelCount + " instrument:" + command.instrumentId + " requested:" +
            command.requestTimeNs;
    }

    static String massCancel(final MassCancel command)
    {
        return "mass-cancel " + command.accountId + " " + (0 == command.instrumentId ? "*" : command.instrumentId) +
            " " + (command.hasSide ? command.side : "*");
    }

    static String cancelAllAfter(final CancelAllAfter command)
    {
        return "countdown " + command.accountId + " " +
            (0 == command.instrumentId ? "*" : command.instrumentId) + " ns:" + command.countdownNs;
    }

    static String queryOrder(final OrderReference query)
    {
        return "query " + target(query) + " instrument:" + query.instrumentId;
    }

    static String updateAccount(final AccountUpdate command)
    {
        return "account " + command.accountId + (command.hasStatus ? " status " + command.status : "") +
            (command.hasFeeGroup ? " group " + command.feeGroupId : "") +
            (command.isCancelOrders ? " cancel-orders" : "") + (command.isCancelOrdersKnown ? "" : " ?");
    }

    static String deposit(final MoneyCommand command)
    {
        return money("deposit", command);
    }

    static String withdraw(final MoneyCommand command)
    {
        return money("withdraw", command);
    }

    static String transfer(final MoneyCommand command)
    {
        return money("transfer", command) + " to " + command.toAccountId;
    }

    static String holdWithdrawal(final MoneyCommand command)
    {
        return money("hold", command);
    }

    static String adjustBalance(final MoneyCommand command)
    {
        return money("adjust", command) + " note " + (command.note.isEmpty() ? "-" : command.note);
    }

    static String completeWithdrawal(final WithdrawalCompletion command)
    {
        return (command.isSettleKnown ? command.isSettle ? "settle " : "release " : "complete ? ") +
            command.accountId + " " + command.transferId;
    }
}
