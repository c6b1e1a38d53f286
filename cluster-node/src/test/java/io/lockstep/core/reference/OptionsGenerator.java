package io.lockstep.core.reference;

import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Generates the commands of feature level 6: options, OPO lists, iceberg stops, ids of cancels, and order limits. */
final class OptionsGenerator
{
    private static final int UNKNOWN_CODE = 200;
    private static final List<OrderField> SET_BY_EXCHANGE =
        List.of(OrderField.CHAIN_ORDER_ID, OrderField.CHAIN_FILLED_AMOUNT, OrderField.SESSION_ID);

    private final Workload workload;
    private final Chance chance;
    /** The fields of later levels draw from here, so that a new field leaves the rest of every workload as it is. */
    private final Chance laterChance = new Chance(8);

    OptionsGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
    }

    Command next()
    {
        final int kind = chance.below(100);
        if (kind < 2)
        {
            return limits();
        }
        if (kind < 14)
        {
            return amendContingent();
        }
        if (kind < 26)
        {
            return namedCancel();
        }
        if (kind < 56)
        {
            return list(workload.instrument(), workload.account());
        }

        final Command command =
            kind < 66 ? workload.trailingStop() : workload.placeAny(workload.instrument(), workload.account());
        decorate(command.content() instanceof PlaceTrailingStop stop ? stop.order : (PlaceOrder)command.content());
        return command;
    }

    private void decorate(final PlaceOrder order)
    {
        final ModelInstrument instrument = workload.exchange.catalog.instruments.get(order.instrumentId);
        if (null != instrument && NULL_VALUE != order.price && order.quantity > 0 && chance.oneIn(4))
        {
            order.displayQuantity =
                OrderGenerator.quantity(instrument, order.quantity / instrument.definition.lotSize() / 2);
        }

        final OrderFieldValues options = new OrderFieldValues()
            .set(OrderField.STRATEGY_ID, chance.oneIn(2) ? NULL_VALUE : chance.edge())
            .set(OrderField.STRATEGY_TYPE, chance.oneIn(2) ? 0 : chance.intEdge());
        if (chance.oneIn(NULL_VALUE == order.price ? 20 : 2))
        {
            options.set(OrderField.PEG_PRICE_TYPE, chance.of(PegPriceType.PRIMARY_PEG, PegPriceType.MARKET_PEG).code());
            options.set(OrderField.PEG_OFFSET, chance.of(0, 0, 0, 0, 0, 0, 1, 1, 2, 5, 100, 101));
            order.price = chance.oneIn(20) ? order.price : NULL_VALUE;
        }
        if (chance.oneIn(40))
        {
            final PegPriceType any = chance.orNull(PegPriceType.values());
            options.set(OrderField.PEG_PRICE_TYPE, null == any ? UNKNOWN_CODE : any.code());
        }
        for (final OrderField field : OrderField.ALL)
        {
            if (field.featureLevel > 6 && field.featureLevel <= workload.exchange.limits.featureLevel &&
                !SET_BY_EXCHANGE.contains(field) && laterChance.oneIn(3))
            {
                options.set(field, laterChance.between(0, Math.min(field.maxValue, 1_000_000)));
            }
        }
        for (int i = 0; i < options.memoSize(); i++)
        {
            options.memoByte(i, (byte)laterChance.below(256));
        }
        order.options = options.isEmpty() ? null : options;
    }

    private Command list(final ModelInstrument instrument, final long accountId)
    {
        final int kind = chance.below(4);
        final PlaceOrderList list = 0 == kind ? workload.lists().oco(instrument, accountId) :
            workload.lists().withWorkingOrder(instrument, accountId, kind > 1 && !chance.oneIn(20) ? Side.BUY : null);
        final int count = list.contingencyType.orderCount();
        for (int i = 0; i < count; i++)
        {
            if (chance.oneIn(3))
            {
                decorate(list.orders[i]);
            }
            if (kind > 1 && i > 0 && !chance.oneIn(30))
            {
                list.orders[i].quantity = NULL_VALUE;
            }
        }
        if (kind > 1)
        {
            list.contingencyType = 2 == count ? ContingencyType.OPO : ContingencyType.OPOCO;
        }
        return workload.command(Command.Kind.PLACE_LIST, list);
    }

    private Command namedCancel()
    {
        final RequestId cancelId = new RequestId().set(chance.oneIn(10) ? "not valid" : workload.newId());
        final Command command =
            chance.oneIn(3) ? workload.lists().cancel() : chance.oneIn(2) ? workload.replace() : workload.cancel();
        if (command.content() instanceof ListReference list)
        {
            list.cancelId = cancelId;
        }
        else if (command.content() instanceof ReplaceOrder replace)
        {
            replace.target.cancelId = cancelId;
            decorate(replace.replacement);
            continueChain(replace);
        }
        else
        {
            ((OrderReference)command.content()).cancelId = cancelId;
        }
        return command;
    }

    /** States the right quantity. {@link ChainOracleTest} has the wrong ones. */
    private void continueChain(final ReplaceOrder replace)
    {
        if (ModelOrder.isOfChain(replace.replacement.options))
        {
            final OrderReference target = replace.target;
            workload.exchange.orders.open.values().stream()
                .filter(order -> NULL_VALUE != target.orderId ? order.orderId == target.orderId :
                    order.account.accountId == target.accountId &&
                    order.clientOrderId.equals(target.clientOrderId.toString()))
                .findFirst().ifPresent(old ->
                    replace.replacement.options.set(OrderField.CHAIN_FILLED_QUANTITY, old.chainFilledQuantity()));
        }
    }

    /** Amends a stop or an order of a list, and often the same order again. */
    private Command amendContingent()
    {
        final List<ModelOrder> orders = workload.exchange.orders.open.values().stream()
            .filter(order -> order.isWaiting || order.isLinked()).toList();
        final ModelOrder order = orders.isEmpty() ? null : chance.of(orders);
        if (chance.oneIn(2))
        {
            workload.then(() -> workload.amend(order));
        }
        return workload.amend(order);
    }

    /** Tight limits for a while, so that they reject some orders without starving the workload. */
    private Command limits()
    {
        final int instrumentId = chance.oneIn(10) ? chance.intEdge() :
            chance.oneIn(2) ? 0 : workload.instrument().definition.instrumentId();
        final boolean isWide = 0 == instrumentId != chance.oneIn(12);
        final OrderLimits limits = chance.oneIn(2) ? OrderLimits.NONE : new OrderLimits(
            isWide ? chance.of(0, 12, 40) : 0, limit(), limit(), limit(), isWide ? 0 : chance.of(0, 1, 1, 2));
        // Chance alone seldom gives one account several lists. The streams of released levels must not change.
        final ModelInstrument instrument = workload.exchange.catalog.instruments.get(instrumentId);
        if (workload.exchange.limits.featureLevel >= 7 && null != instrument && 1 == limits.maxOrderLists())
        {
            final long accountId = workload.account();
            for (int i = 0; i < 6; i++)
            {
                workload.then(() -> workload.lists().place(instrument, accountId));
            }
        }
        return workload.command(Command.Kind.ORDER_LIMITS, new Command.NewLimits(instrumentId, limits));
    }

    private int limit()
    {
        return chance.oneIn(40) ? -1 : chance.of(0, 0, 1, 2, 3, 5, Integer.MAX_VALUE);
    }
}
