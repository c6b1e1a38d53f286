package io.lockstep.core.reference;

import io.lockstep.core.types.InstrumentStatus;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the reference model's invariants after every command: money is conserved, nothing is negative, held amounts
 * equal the holds of orders and withdrawals, and no book is crossed outside PRE_OPEN.
 */
final class ModelAudit
{
    private ModelAudit()
    {
    }

    /** Null, or what does not hold. */
    static String check(final ReferenceExchange exchange)
    {
        final Map<Integer, BigInteger> sums = new HashMap<>();
        final Map<String, Long> held = new HashMap<>();
        for (final var ofAccount : exchange.ledger.balances.entrySet())
        {
            for (final var balance : ofAccount.getValue().entrySet())
            {
                final Leg leg = balance.getValue();
                if (leg.available() < 0 || leg.held() < 0)
                {
                    return "negative: " + ofAccount.getKey() + " has " + leg + " of " + balance.getKey();
                }
                sums.merge(balance.getKey(), BigInteger.valueOf(leg.available()).add(BigInteger.valueOf(leg.held())),
                    BigInteger::add);
                if (0 != leg.held())
                {
                    held.put(ofAccount.getKey() + ":" + balance.getKey(), leg.held());
                }
            }
        }
        for (final int assetId : exchange.catalog.assets.keySet())
        {
            final BigInteger sum = sums.getOrDefault(assetId, BigInteger.ZERO);
            if (!sum.equals(BigInteger.valueOf(exchange.ledger.netDeposits(assetId))))
            {
                return "asset " + assetId + " adds up to " + sum + ", not " + exchange.ledger.netDeposits(assetId);
            }
        }
        final Map<String, Long> reserved = reserved(exchange);
        reserved.values().removeIf(amount -> 0 == amount);
        if (!reserved.equals(held))
        {
            return "held is " + held + ", reserved " + reserved;
        }
        return books(exchange);
    }

    private static Map<String, Long> reserved(final ReferenceExchange exchange)
    {
        final Map<String, Long> reserved = new HashMap<>();
        for (final ModelOrder order : exchange.orders.open.values())
        {
            reserved.merge(order.account.accountId + ":" + order.payAssetId(), order.hold, Math::addExact);
        }
        for (final ModelMoney.Remembered known : exchange.money.memory.values())
        {
            if (known.isPending)
            {
                reserved.merge(known.accountId + ":" + known.assetId, known.amount, Math::addExact);
            }
        }
        return reserved;
    }

    private static String books(final ReferenceExchange exchange)
    {
        int orders = (int)exchange.orders.open.values().stream().filter(order -> order.isPending).count();
        for (final ModelInstrument instrument : exchange.catalog.instruments.values())
        {
            final List<ModelOrder> bids = instrument.bids;
            final List<ModelOrder> asks = instrument.asks;
            orders += bids.size() + asks.size() + instrument.waiting.size() + instrument.followers.size();
            if (InstrumentStatus.PRE_OPEN != instrument.status && !bids.isEmpty() && !asks.isEmpty() &&
                bids.get(0).priceTicks >= asks.get(0).priceTicks)
            {
                return "crossed: " + bids.get(0).stateText() + " and " + asks.get(0).stateText();
            }
            for (final ModelOrder order : bids)
            {
                if (order.shown <= 0 || order.shown > order.leaves || order.hold <= 0)
                {
                    return "should not rest: " + order.stateText();
                }
            }
            if (InstrumentStatus.TRADING == instrument.status && !exchange.closure.isClosed() &&
                !instrument.isPriceSet && instrument.waiting.stream().anyMatch(IncomingOrders::isReached))
            {
                return "left untriggered in " + instrument.definition.instrumentId();
            }
        }
        return orders == exchange.orders.open.size() ? null : orders + " orders in books of " +
            exchange.orders.open.size();
    }
}
