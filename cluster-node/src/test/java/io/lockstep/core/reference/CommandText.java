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
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.OrderLimits;

import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Formats commands in the syntax of the scenario tables, for failure reports. Prices and quantities are mantissas;
 * times and instruments, which the tables omit, are appended.
 */
final class CommandText implements ControlTarget<String>
{
    private String suffix = "";

    private CommandText()
    {
    }

    static String of(final Command command)
    {
        final CommandText text = new CommandText();
        return "at " + command.timestampNs() + " " +
            (Command.Kind.RESTART == command.kind() ? "restart" : command.sendTo(text)) + text.suffix;
    }

    /** A line each. */
    static String of(final List<Command> commands)
    {
        final StringBuilder text = new StringBuilder();
        commands.forEach(command -> text.append(of(command)).append('\n'));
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

    @Override
    public String genesis(final long chainId)
    {
        return "genesis " + chainId;
    }

    @Override
    public String createAsset(final Asset asset)
    {
        return "create " + asset;
    }

    @Override
    public String createInstrument(final InstrumentDefinition definition)
    {
        return "create " + definition;
    }

    @Override
    public String createAccount(final long accountId, final int feeGroupId)
    {
        return "create account " + accountId + " group " + feeGroupId;
    }

    @Override
    public String placeOrder(final PlaceOrder command)
    {
        return (command.mayReuseId ? "place again " : "place ") + command.accountId + " " + command.clientOrderId +
            " " + command.side + " " + order(command) + (command.isIdFreedByClose ? " binance" : "");
    }

    @Override
    public String cancelOrder(final OrderReference command)
    {
        return "cancel " + target(command) + " instrument:" + command.instrumentId;
    }

    @Override
    public String placeTrailingStop(final PlaceTrailingStop command)
    {
        return (command.order.mayReuseId ? "trail again " : "trail ") + command.trailingBps + " " +
            command.order.accountId + " " + command.order.clientOrderId + " " + command.order.side + " " +
            order(command.order);
    }

    @Override
    public String placeOrderList(final PlaceOrderList command)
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

    @Override
    public String cancelOrderList(final ListReference command)
    {
        return "cancel-list " + command.accountId + " " +
            (NULL_VALUE == command.listId ? command.clientListId.toString() : "#" + command.listId) +
            " instrument:" + command.instrumentId;
    }

    @Override
    public String replaceOrder(final ReplaceOrder command)
    {
        return "replace " + target(command.target) + " " + command.replacement.clientOrderId + " " +
            order(command.replacement);
    }

    @Override
    public String amendOrder(final AmendOrder command)
    {
        return "amend " + target(command.target) + " " + command.quantity + " instrument:" +
            command.target.instrumentId +
            (command.newClientOrderId.isEmpty() ? "" : " as " + command.newClientOrderId);
    }

    @Override
    public String moveOrder(final MoveOrder command)
    {
        return "move " + target(command.target) + " " + command.price + " instrument:" + command.target.instrumentId +
            " time:" + command.requestTimeNs;
    }

    @Override
    public String replaceQuotes(final ReplaceQuotes command)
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

    @Override
    public String massCancel(final MassCancel command)
    {
        return "mass-cancel " + command.accountId + " " + (0 == command.instrumentId ? "*" : command.instrumentId) +
            " " + (command.hasSide ? command.side : "*");
    }

    @Override
    public String cancelAllAfter(final CancelAllAfter command)
    {
        return "countdown " + command.accountId + " " +
            (0 == command.instrumentId ? "*" : command.instrumentId) + " ns:" + command.countdownNs;
    }

    @Override
    public String queryOrder(final OrderReference query)
    {
        return "query " + target(query) + " instrument:" + query.instrumentId;
    }

    @Override
    public String updateAccount(final AccountUpdate command)
    {
        return "account " + command.accountId + (command.hasStatus ? " status " + command.status : "") +
            (command.hasFeeGroup ? " group " + command.feeGroupId : "") +
            (command.isCancelOrders ? " cancel-orders" : "") + (command.isCancelOrdersKnown ? "" : " ?");
    }

    @Override
    public String setInstrumentStatus(final int instrumentId, final InstrumentStatus status)
    {
        return "status " + instrumentId + " " + status;
    }

    @Override
    public String updateInstrument(final InstrumentUpdate update)
    {
        return update.toString();
    }

    @Override
    public String resumeTrading()
    {
        return "resume";
    }

    @Override
    public String haltTrading()
    {
        return "halt";
    }

    @Override
    public String setFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        return "fees " + feeGroupId + " in " + instrumentId + " " + makerFeePpm + "," + takerFeePpm;
    }

    @Override
    public String setOrderRates(final long accountId, final int perTenSeconds, final int perDay)
    {
        return "order-rates " + (NULL_VALUE == accountId ? "*" : accountId) + " " + perTenSeconds + " " + perDay;
    }

    @Override
    public String setOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        return "order-limits " + (0 == instrumentId ? "*" : instrumentId) + " " + limits;
    }

    @Override
    public String deposit(final MoneyCommand command)
    {
        return money("deposit", command);
    }

    @Override
    public String withdraw(final MoneyCommand command)
    {
        return money("withdraw", command);
    }

    @Override
    public String transfer(final MoneyCommand command)
    {
        return money("transfer", command) + " to " + command.toAccountId;
    }

    @Override
    public String holdWithdrawal(final MoneyCommand command)
    {
        return money("hold", command);
    }

    @Override
    public String adjustBalance(final MoneyCommand command)
    {
        return money("adjust", command) + " note " + (command.note.isEmpty() ? "-" : command.note);
    }

    @Override
    public String completeWithdrawal(final WithdrawalCompletion command)
    {
        return (command.isSettleKnown ? command.isSettle ? "settle " : "release " : "complete ? ") +
            command.accountId + " " + command.transferId;
    }

    @Override
    public String takeStateHash()
    {
        return "state-hash";
    }

    @Override
    public String tick()
    {
        return "tick";
    }

    @Override
    public void sender(final Sender sender)
    {
        suffix = Sender.OPERATOR.equals(sender) ? "" : " from " + sender;
    }

    @Override
    public String closeExchange(final ClosureReason reason, final long idFloor)
    {
        return "close " + reason + " floor:" + idFloor;
    }

    @Override
    public String openExchange()
    {
        return "open";
    }

    @Override
    public String setApprovalRule(final int assetId, final ModelApprovals.Rule rule)
    {
        return "approval-rule " + assetId + " " + rule;
    }

    @Override
    public String decideApproval(final Command.Decision decision)
    {
        return decision.toString();
    }

    @Override
    public String putApiKey(final ApiKeyAction action, final ModelKey key)
    {
        return key.line("put-key " + action).toString();
    }

    @Override
    public String revokeApiKey(final ModelKey.Digest digest)
    {
        return "revoke-key " + digest;
    }

    @Override
    public String changeListenKey(final ListenKeyAction action, final ModelKey key)
    {
        return key.line("listen-key " + action).toString();
    }
}
