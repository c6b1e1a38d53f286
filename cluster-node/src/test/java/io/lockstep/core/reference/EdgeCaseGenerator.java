package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Generates orders that are barely valid, or have one defect that random generation would seldom produce. */
final class EdgeCaseGenerator
{
    private final Workload workload;
    private final Chance chance;
    private final OrderGenerator maker;

    EdgeCaseGenerator(final Workload workload)
    {
        this.workload = workload;
        this.chance = workload.chance;
        this.maker = workload.maker;
    }

    /** A new order, or one that takes another's place. */
    Command next()
    {
        if (chance.oneIn(4))
        {
            final ModelOrder target = workload.openOrder();
            if (null != target)
            {
                final PlaceOrder replacement = bait(target.instrument, target.side, true);
                workload.owned(replacement, target.account.accountId);
                spoilTime(replacement);
                return workload.replace(workload.target(target), replacement);
            }
        }
        final PlaceOrder order = bait(workload.instrument(), chance.of(Side.values()), false);
        workload.owned(order, workload.account());
        spoilTime(order);
        return workload.place(order);
    }

    private void spoilTime(final PlaceOrder order)
    {
        if (chance.oneIn(12))
        {
            order.requestTimeNs = workload.nowNs() + chance.of(60_000_000_000L, 60_000_000_001L, NULL_VALUE);
        }
        if (chance.oneIn(12))
        {
            stale(order);
        }
        if (TimeInForce.GTC == order.timeInForce && chance.oneIn(12))
        {
            order.timeInForce = TimeInForce.GTD;
            order.expireTimeNs = workload.nowNs() + chance.between(-1, 1);
        }
    }

    private PlaceOrder bait(final ModelInstrument instrument, final Side side, final boolean isReplacement)
    {
        final long tickSize = instrument.definition.tickSize();
        final long lotSize = instrument.definition.lotSize();
        final PlaceOrder order = maker.limit(instrument, side, maker.nearTicks(instrument), maker.lots(instrument));
        switch (chance.below(isReplacement ? 10 : 16))
        {
            case 0:
                order.price = chance.of(instrument.definition.minPrice() - tickSize,
                    instrument.definition.maxPrice() + (instrument.definition.maxPrice() < Long.MAX_VALUE ? 1 : 0));
                break;

            case 1:
                order.price += chance.of(1L, -1L);
                break;

            case 2:
                order.price = tickSize * chance.of(instrument.lowestTicks() - 1, instrument.lowestTicks(),
                    instrument.highestTicks(), instrument.highestTicks() + 1);
                break;

            case 3:
                order.quantity = chance.of(instrument.definition.minQuantity() - lotSize,
                    instrument.definition.maxQuantity() + lotSize, 0L);
                break;

            case 4:
                order.quantity += chance.of(1L, -1L);
                break;

            case 5:
                order.price = instrument.highestTicks() * tickSize;
                order.quantity = instrument.definition.maxQuantity();
                break;

            case 6:
                order.price = tickSize * chance.of(instrument.lowestTicks(), instrument.highestTicks());
                order.quantity = instrument.definition.minQuantity();
                break;

            case 7:
                allOfIt(order, instrument);
                break;

            case 8:
                touching(order, instrument);
                break;

            case 9:
                shown(order, instrument);
                break;

            default:
                conditional(order, instrument);
                break;
        }
        return order;
    }

    /** At the bounds of what an iceberg may show. */
    private void shown(final PlaceOrder order, final ModelInstrument instrument)
    {
        final long least = instrument.definition.minQuantity();
        order.displayQuantity = chance.of(instrument.definition.lotSize(), least, order.quantity / 2, order.quantity);
        if (chance.oneIn(2) && least <= instrument.definition.maxQuantity() / 101)
        {
            order.displayQuantity = least;
            order.quantity = 100 * least + chance.below(2) * instrument.definition.lotSize();
        }
    }

    /** Post only, at the other side's best price or next to it. */
    private void touching(final PlaceOrder order, final ModelInstrument instrument)
    {
        order.orderType = OrderType.LIMIT_MAKER;
        if (!instrument.opposite(order.side).isEmpty())
        {
            final long best = instrument.opposite(order.side).get(0).priceTicks;
            order.price = OrderGenerator.price(instrument, best + chance.between(-1, 1));
        }
    }

    /** As much as is there, or a unit more than that. */
    private void allOfIt(final PlaceOrder order, final ModelInstrument instrument)
    {
        final long accountId = workload.account();
        order.accountId = accountId;
        final int asset = Side.BUY == order.side ? instrument.definition.quoteAssetId() :
            instrument.definition.baseAssetId();
        final long available = workload.exchange.ledger.available(accountId, asset);
        final long lotCost = Side.SELL == order.side ? instrument.basePerLot :
            order.price / instrument.definition.tickSize() * instrument.quotePerTickLot;
        order.quantity = OrderGenerator.quantity(instrument, available / lotCost + chance.below(2));
    }

    private void conditional(final PlaceOrder order, final ModelInstrument instrument)
    {
        order.orderType = chance.of(
            OrderType.STOP_LOSS, OrderType.STOP_LOSS_LIMIT, OrderType.TAKE_PROFIT, OrderType.TAKE_PROFIT_LIMIT);
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        final long last = maker.middleTicks(instrument);
        order.stopPrice = OrderGenerator.price(instrument, last + chance.between(-1, 1));
        if (!Combinations.hasLimitPrice(order.orderType))
        {
            order.price = NULL_VALUE;
        }
        switch (chance.below(6))
        {
            case 0:
                order.stopPrice += 1;
                break;

            case 1:
                order.stopPrice = instrument.definition.maxPrice();
                order.quantity = instrument.definition.maxQuantity();
                break;

            case 2:
                order.stopPrice = chance.of(0L, -1L, instrument.definition.minPrice() - 1);
                break;

            default:
                break;
        }
    }

    /** As old as what the account has forgotten, or a nanosecond younger. */
    private void stale(final PlaceOrder order)
    {
        final ModelAccount account = workload.exchange.catalog.accounts.get(order.accountId);
        if (null != account && NULL_VALUE != account.forgottenRequestTimeNs)
        {
            order.requestTimeNs = account.forgottenRequestTimeNs + chance.below(2);
        }
    }
}
