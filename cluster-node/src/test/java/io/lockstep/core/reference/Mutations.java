package io.lockstep.core.reference;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Copies commands, optionally changing one field to an invalid or a different value. */
final class Mutations
{
    private final Chance chance;

    Mutations(final Chance chance)
    {
        this.chance = chance;
    }

    static PlaceOrder copy(final PlaceOrder order)
    {
        final PlaceOrder copy = new PlaceOrder();
        copy.accountId = order.accountId;
        copy.instrumentId = order.instrumentId;
        copy.side = order.side;
        copy.orderType = order.orderType;
        copy.timeInForce = order.timeInForce;
        copy.selfTradePrevention = order.selfTradePrevention;
        copy.price = order.price;
        copy.quantity = order.quantity;
        copy.quoteQuantity = order.quoteQuantity;
        copy.stopPrice = order.stopPrice;
        copy.displayQuantity = order.displayQuantity;
        copy.expireTimeNs = order.expireTimeNs;
        copy.requestTimeNs = order.requestTimeNs;
        copy.clientOrderId.set(order.clientOrderId);
        copy.options = order.options;
        copy.mayReuseId = order.mayReuseId;
        copy.isIdFreedByClose = order.isIdFreedByClose;
        return copy;
    }

    static OrderReference copy(final OrderReference order)
    {
        final OrderReference copy = new OrderReference();
        copy.accountId = order.accountId;
        copy.instrumentId = order.instrumentId;
        copy.orderId = order.orderId;
        copy.clientOrderId.set(order.clientOrderId);
        return copy;
    }

    static MoneyCommand copy(final MoneyCommand command)
    {
        final MoneyCommand copy = new MoneyCommand();
        copy.accountId = command.accountId;
        copy.assetId = command.assetId;
        copy.toAccountId = command.toAccountId;
        copy.amount = command.amount;
        copy.requestTimeNs = command.requestTimeNs;
        copy.transferId.set(command.transferId);
        copy.note.set(command.note);
        return copy;
    }

    void spoil(final PlaceOrder order)
    {
        switch (chance.below(14))
        {
            case 0:
                order.accountId = account(order.accountId);
                break;

            case 1:
                order.instrumentId = chance.intEdge();
                break;

            case 2:
                order.side = chance.orNull(Side.values());
                break;

            case 3:
            case 4:
                order.orderType = chance.orNull(OrderType.values());
                break;

            case 5:
            case 6:
                order.timeInForce = chance.orNull(TimeInForce.values());
                break;

            case 7:
                order.selfTradePrevention = chance.orNull(SelfTradePrevention.values());
                break;

            case 8:
                order.requestTimeNs = near(order.requestTimeNs);
                break;

            case 9:
                spoil(order.clientOrderId);
                break;

            default:
                spoilNumber(order);
                break;
        }
    }

    void spoilNumber(final PlaceOrder order)
    {
        switch (chance.below(6))
        {
            case 0:
                order.price = number(order.price);
                break;

            case 1:
                order.quantity = number(order.quantity);
                break;

            case 2:
                order.quoteQuantity = number(order.quoteQuantity);
                break;

            case 3:
                order.stopPrice = number(order.stopPrice);
                break;

            case 4:
                order.displayQuantity = number(order.displayQuantity);
                break;

            default:
                order.expireTimeNs = number(order.expireTimeNs);
                break;
        }
    }

    void spoil(final OrderReference order)
    {
        switch (chance.below(4))
        {
            case 0:
                order.accountId = account(order.accountId);
                break;

            case 1:
                order.instrumentId = chance.oneIn(2) ? chance.intEdge() : 1 + chance.below(WorkloadSetUp.SHAPES);
                break;

            case 2:
                order.orderId = number(order.orderId);
                break;

            default:
                order.orderId = NULL_VALUE;
                spoil(order.clientOrderId);
                break;
        }
    }

    void spoil(final MoneyCommand command, final boolean hasNote)
    {
        switch (chance.below(8))
        {
            case 0:
                command.accountId = account(command.accountId);
                break;

            case 1:
                command.assetId = chance.intEdge();
                break;

            case 2:
                command.toAccountId = chance.oneIn(2) ? command.accountId : account(command.toAccountId);
                command.accountId = hasNote ? account(command.accountId) : command.accountId;
                break;

            case 3:
                command.requestTimeNs = near(command.requestTimeNs);
                break;

            case 4:
                spoil(hasNote && chance.oneIn(2) ? command.note : command.transferId);
                break;

            case 5:
                command.amount = chance.of(0L, -1L, 1L, NULL_VALUE, Long.MAX_VALUE);
                break;

            default:
                command.amount = number(command.amount);
                break;
        }
    }

    void spoil(final RequestId id)
    {
        switch (chance.below(4))
        {
            case 0:
                id.clear();
                break;

            case 1:
                // A zero byte within.
                id.set(id.word0() & 0xFFFF, id.word0(), 0, 0, 0);
                break;

            case 2:
                id.set(chance.edge(), chance.edge(), chance.edge(), chance.edge(), chance.intEdge());
                break;

            default:
                id.set("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghij".substring(chance.below(36)));
                break;
        }
    }

    long account(final long accountId)
    {
        return chance.of(0L, 1L, -1L, accountId + 1, accountId - 1, chance.edge());
    }

    long near(final long timeNs)
    {
        return timeNs + chance.of(0L, 1L, -1L, 60_000_000_000L, 60_000_000_001L, 61_000_000_000L, 120_000_000_000L,
            -604_800_000_000_000L, -604_800_000_000_001L, -700_000_000_000_000L, -timeNs, chance.edge() >> 2);
    }

    long number(final long value)
    {
        switch (chance.below(6))
        {
            case 0:
                return NULL_VALUE;

            case 1:
                return chance.edge();

            case 2:
                return -value;

            case 3:
                return value * chance.of(2L, 3L, 100L, 1_000_000L);

            case 4:
                return value / 2;

            default:
                return value + chance.of(1L, -1L);
        }
    }
}
