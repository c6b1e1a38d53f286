package io.lockstep.deploy.checker;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderStatus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Orders, balances and effects, rebuilt from the events. It shares no code with the gateway's projection, because it
 * checks the gateway's responses. Single-threaded.
 */
final class EventLedger
{
    private record BalanceKey(long accountId, int assetId)
    {
    }

    private static final RecordedCommand START = new RecordedCommand(0, 0);

    private final Map<Long, RecordedOrder> orders = new HashMap<>();
    private final Map<Long, List<RecordedOrder>> ordersByAccount = new HashMap<>();
    private final Map<Long, List<RecordedOrder>> lists = new HashMap<>();
    private final Map<BalanceKey, Timeline<Balance>> balances = new HashMap<>();
    private final Map<Long, Timeline<StreamRecording.BalanceUpdate>> updates = new HashMap<>();
    private final List<Effect> effects = new ArrayList<>();
    /**
     * The effects of the current command. They are built when the command ends, because an order's terms are complete
     * only after the command's last event.
     */
    private final List<Supplier<Effect>> effectsOfCommand = new ArrayList<>();
    private final List<RecordedOrder> massCancelled = new ArrayList<>();
    /** A quote that the current command has placed, reduced or withdrawn; null for none. */
    private RecordedOrder changedQuote;
    private RecordedCommand command;
    private long eventSeq;
    private long newListId;
    private int newListSize;
    private String newListClientId;
    private String newClientOrderId = "";
    private long cancelledListId;

    /** Call before each event. */
    void begin(final long seq, final long timeMs)
    {
        eventSeq = seq;
        command = null == command ? new RecordedCommand(seq, timeMs) : command;
        command.lastSeq = seq;
    }

    /** Call after the last event of a command. */
    void endCommand()
    {
        effectsOfCommand.forEach((effect) -> effects.add(effect.get()));
        if (!massCancelled.isEmpty())
        {
            final RecordedOrder first = massCancelled.get(0);
            effects.add(new Effect(
                new Action.CancelAll(first.accountId, first.instrumentId), command, List.copyOf(massCancelled)));
        }
        if (null != changedQuote)
        {
            effects.add(quotesEffect(changedQuote.accountId, changedQuote.instrumentId));
        }
        changedQuote = null;
        effectsOfCommand.clear();
        massCancelled.clear();
        cancelledListId = 0;
        command = null;
    }

    /** All changes of quotes in one command are one effect, which is known by the quotes that it leaves open. */
    private Effect quotesEffect(final long accountId, final int instrumentId)
    {
        final List<RecordedOrder> open = orders(accountId).stream()
            .filter((order) -> order.isQuote && order.instrumentId == instrumentId && !order.facts().isFinal())
            .sorted(Comparator.comparingLong((order) -> order.terms.price())).toList();
        final List<OrderTerms> levels = open.stream().map((order) -> OrderTerms.quote(
            order.terms.side(), order.terms.price(), order.facts().quantity() - order.facts().filled())).toList();
        return new Effect(new Action.Quotes(accountId, instrumentId, levels), command, open);
    }

    void onList(
        final long listId, final long accountId, final int instrumentId, final String clientId,
        final ContingencyType type, final int size)
    {
        final List<RecordedOrder> members = new ArrayList<>();
        lists.put(listId, members);
        newListId = listId;
        newListSize = size;
        newListClientId = clientId;
        effectsOfCommand.add(() -> new Effect(new Action.PlaceList(accountId, instrumentId, clientId, type,
            members.stream().map((order) -> order.terms).toList()), command, members));
    }

    /**
     * @param status NEW or PENDING_NEW.
     * @param replacedId id of the order that this one replaces; 0 for none.
     */
    void onPlaced(final RecordedOrder order, final OrderStatus status, final long replacedId)
    {
        if (orders.containsKey(order.orderId))
        {
            onActivated(order.orderId);
            return;
        }
        final RecordedOrder replaced = orders.get(replacedId);
        if (null != replaced)
        {
            onClosed(replacedId, OrderStatus.CANCELED, CloseReason.REPLACED);
            replaced.isReplaced = true;
            order.isReplacement = true;
        }
        orders.put(order.orderId, order);
        ordersByAccount.computeIfAbsent(order.accountId, (id) -> new ArrayList<>()).add(order);
        report(order, "NEW",
            new OrderSnapshot(order.orderId, status, order.terms.price(), order.terms.quantity(), 0, 0), null);
        if (order.isQuote)
        {
            changedQuote = order;
            return;
        }
        if (order.orderId < newListId + newListSize)
        {
            order.listId = newListId;
            order.firstId = newListClientId;
            lists.get(newListId).add(order);
            return;
        }
        effectsOfCommand.add(() -> new Effect(new Action.Place(
            order.accountId, order.instrumentId, order.terms, null == replaced ? "" : replaced.firstId),
            command, List.of(order)));
    }

    /** Called when a pending order becomes active or a stop order triggers. */
    void onActivated(final long orderId)
    {
        final RecordedOrder order = require(orderId);
        report(order, "NEW", order.facts().with(OrderStatus.NEW), null);
    }

    void onTrailing(final long orderId, final int delta)
    {
        final RecordedOrder order = require(orderId);
        order.terms = order.terms.trailing(delta);
    }

    void onFill(final long orderId, final Fill fill, final long filled, final long filledQuote, final long leaves)
    {
        final RecordedOrder order = require(orderId);
        final OrderSnapshot before = order.facts();
        report(
            order, "TRADE", new OrderSnapshot(orderId, 0 == leaves ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED,
            before.price(), before.quantity(), filled, filledQuote), fill);
    }

    void onRenamed(final long orderId, final String clientOrderId)
    {
        final RecordedOrder order = require(orderId);
        order.idFreedSeq = Math.min(order.idFreedSeq, eventSeq);
        newClientOrderId = clientOrderId;
    }

    void onAmended(final long orderId, final long quantity)
    {
        final RecordedOrder order = require(orderId);
        change(order, order.facts().price(), quantity,
            new Action.Amend(order.accountId, order.instrumentId, order.firstId, quantity, newClientOrderId));
        newClientOrderId = "";
    }

    void onMoved(final long orderId, final long price)
    {
        final RecordedOrder order = require(orderId);
        change(order, price, order.facts().quantity(),
            new Action.Move(order.accountId, order.instrumentId, order.firstId, price));
    }

    private void change(final RecordedOrder order, final long price, final long quantity, final Action action)
    {
        final OrderSnapshot before = order.facts();
        report(order, "REPLACED", new OrderSnapshot(
            order.orderId, before.status(), price, quantity, before.filled(), before.filledQuote()), null);
        if (order.isQuote)
        {
            changedQuote = order;
            return;
        }
        effects.add(new Effect(action, command, List.of(order)));
    }

    void onClosed(final long orderId, final OrderStatus status, final CloseReason reason)
    {
        final RecordedOrder order = require(orderId);
        if (OrderStatus.FILLED == status)
        {
            order.restate(status);
            return;
        }
        report(order, CloseReason.SELF_TRADE == reason ? "TRADE_PREVENTION" : status.name(),
            order.facts().with(status), null);
        if (OrderStatus.CANCELED == status)
        {
            order.idFreedSeq = Math.min(order.idFreedSeq, eventSeq);
        }
        if (CloseReason.MASS_CANCEL == reason || CloseReason.ORDER_LIST == reason && !massCancelled.isEmpty())
        {
            massCancelled.add(order);
        }
        else if (CloseReason.USER_REQUEST == reason && order.isQuote)
        {
            changedQuote = order;
        }
        else if (CloseReason.USER_REQUEST == reason && (0 == order.listId || cancelledListId != order.listId))
        {
            cancelledListId = order.listId;
            effects.add(new Effect(new Action.Cancel(order.accountId, order.instrumentId, order.firstId), command,
                lists.getOrDefault(order.listId, List.of(order))));
        }
    }

    /** @param delta change of the available balance. */
    void onMoney(final Action.Money money, final long delta)
    {
        if (BalanceReason.TRANSFER_IN != money.reason())
        {
            effects.add(new Effect(money, command, List.of()));
        }
        if (0 != delta)
        {
            updates(money.accountId()).add(command, new StreamRecording.BalanceUpdate(money.assetId(), delta));
        }
    }

    void onBalance(final long accountId, final Balance balance)
    {
        balances(accountId, balance.assetId()).add(command, balance);
    }

    private void report(final RecordedOrder order, final String type, final OrderSnapshot facts, final Fill fill)
    {
        if (!order.reports.entries.isEmpty() && OrderStatus.FILLED == order.facts().status())
        {
            order.restate(OrderStatus.PARTIALLY_FILLED);
        }
        order.reports.add(command, new StreamRecording.Report(eventSeq, type, facts, fill));
    }

    private RecordedOrder require(final long orderId)
    {
        final RecordedOrder order = orders.get(orderId);
        if (null == order)
        {
            throw new CommandFailure("event " + eventSeq + " changes order " + orderId + ", which was never placed");
        }
        return order;
    }

    /** Returns null for an unknown order id. */
    RecordedOrder order(final long orderId)
    {
        return orders.get(orderId);
    }

    /** Returns the account's orders in placement order. */
    List<RecordedOrder> orders(final long accountId)
    {
        return ordersByAccount.getOrDefault(accountId, List.of());
    }

    List<RecordedOrder> list(final long listId)
    {
        return lists.getOrDefault(listId, List.of());
    }

    Timeline<Balance> balances(final long accountId, final int assetId)
    {
        return balances.computeIfAbsent(new BalanceKey(accountId, assetId), (key) ->
        {
            final Timeline<Balance> timeline = new Timeline<>();
            timeline.add(START, new Balance(assetId, 0, 0));
            return timeline;
        });
    }

    /** Returns the account's balance changes other than trades: deposits, withdrawals and transfers. */
    Timeline<StreamRecording.BalanceUpdate> updates(final long accountId)
    {
        return updates.computeIfAbsent(accountId, (id) -> new Timeline<>());
    }

    List<Effect> effects()
    {
        return effects;
    }
}
