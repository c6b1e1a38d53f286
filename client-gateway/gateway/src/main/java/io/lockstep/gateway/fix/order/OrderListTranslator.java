package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.fix.FixFields;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixRejectException;
import io.lockstep.gateway.fix.order.OrderTranslator.Route;

import java.util.List;
import java.util.Objects;

import static io.lockstep.gateway.fix.order.OrderTags.CL_LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.CONTINGENCY_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_TRIGGER_TRIGGER_INDEX;
import static io.lockstep.gateway.fix.order.OrderTags.NO_LIST_TRIGGERING_INSTRUCTIONS;
import static io.lockstep.gateway.fix.order.OrderTags.NO_ORDERS;
import static io.lockstep.gateway.fix.order.OrderTags.OPO;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.SELF_TRADE_PREVENTION_MODE;
import static io.lockstep.gateway.fix.order.OrderTags.SIDE;
import static io.lockstep.gateway.fix.order.OrderTags.SYMBOL;

/**
 * Translates Binance's NewOrderList into a request to the route of its type. Of a pair, the order below the market
 * comes first. Stateless.
 */
final class OrderListTranslator
{
    private OrderListTranslator()
    {
    }

    static Route newList(final FixFields list)
    {
        final List<FixFields> orders = list.group(NO_ORDERS);
        final boolean isOco = "1".equals(list.required(CONTINGENCY_TYPE));
        if (2 != orders.size() && (isOco || 3 != orders.size()))
        {
            throw FixRejectException.invalid(
                NO_ORDERS, "NoOrders (73) must be " + (isOco ? "2" : "2 or 3") + ", not " + orders.size());
        }
        if (isOco && list.isSet(OPO))
        {
            throw FixRejectException.invalid(OPO, "OPO (25046) needs ContingencyType (1385) 2");
        }
        requireEqual(orders, SYMBOL);
        requireEqual(orders, SELF_TRADE_PREVENTION_MODE);
        requireImpliedTriggers(orders, isOco);
        final Params params = OrderTranslator.withSymbol(orders.get(0));
        OrderTranslator.copy(list, CL_LIST_ID, params, "listClientOrderId");
        OrderTranslator.addSelfTradeMode(orders.get(0), params);
        if (isOco)
        {
            addGroup(orders, List.of("below", "above"), params, "side", "quantity");
            return new Route("POST", "/api/v3/orderList/oco", params);
        }
        final boolean hasPair = 3 == orders.size();
        addGroup(orders.subList(0, 1), List.of("working"), params, "workingSide", "workingQuantity");
        addGroup(
            orders.subList(1, orders.size()), hasPair ? List.of("pendingBelow", "pendingAbove") : List.of("pending"),
            params, "pendingSide", "pendingQuantity");
        return new Route(
            "POST", "/api/v3/orderList/" + (list.isSet(OPO) ? "opo" : "oto") + (hasPair ? "co" : ""), params);
    }

    /** Adds orders that share their side and quantity. */
    private static void addGroup(
        final List<FixFields> orders,
        final List<String> prefixes,
        final Params params,
        final String sideName,
        final String quantityName)
    {
        requireEqual(orders, SIDE);
        requireEqual(orders, ORDER_QTY);
        params.add(sideName, OrderTranslator.sideOf(orders.get(0)));
        OrderTranslator.copy(orders.get(0), ORDER_QTY, params, quantityName);
        for (int i = 0; i < orders.size(); i++)
        {
            OrderTranslator.copy(orders.get(i), CL_ORD_ID, params, prefixes.get(i) + "ClientOrderId");
            OrderTranslator.addTerms(orders.get(i), FixProfile.BINANCE, params, prefixes.get(i));
        }
    }

    private static void requireEqual(final List<FixFields> orders, final int tag)
    {
        for (final FixFields order : orders)
        {
            if (!Objects.equals(orders.get(0).optional(tag), order.optional(tag)))
            {
                throw FixRejectException.invalid(tag, "tag " + tag + " must be equal in these orders of the list, " +
                    "but is " + orders.get(0).optional(tag) + " and " + order.optional(tag));
            }
        }
    }

    /** The list's type decides which order triggers which. Instructions that say otherwise must not be ignored. */
    private static void requireImpliedTriggers(final List<FixFields> orders, final boolean isOco)
    {
        for (int i = 0; i < orders.size(); i++)
        {
            for (final FixFields instruction : orders.get(i).group(NO_LIST_TRIGGERING_INSTRUCTIONS))
            {
                final long index = instruction.requiredLong(LIST_TRIGGER_TRIGGER_INDEX);
                if (index == i || index < 0 || index >= orders.size() || !isOco && 0 == i)
                {
                    throw FixRejectException.invalid(LIST_TRIGGER_TRIGGER_INDEX,
                        "ListTriggerTriggerIndex (25012): order " + index + " cannot trigger order " + i);
                }
            }
        }
    }
}
