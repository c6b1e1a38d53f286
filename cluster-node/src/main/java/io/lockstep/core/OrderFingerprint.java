package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.RequestId;
import io.lockstep.feature.Feature;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Hashes the business fields of an order command, to distinguish a resend from a different order with the same id.
 * <p>
 * From {@link Feature#DISTINCT_HASHES} on, the ids among those fields enter as digests. A resend of an order that was
 * placed below that level gets the earlier form, so that it still matches.
 */
final class OrderFingerprint
{
    private OrderFingerprint()
    {
    }

    /** @param known the order that already has the replacement's id, or null. */
    static long of(final ReplaceOrder command, final Order known, final int featureLevel)
    {
        final boolean hasDigests = Feature.DISTINCT_HASHES.isOn(featureLevel) &&
            (null == known || known.fingerprint() != ofReplacement(command, false));
        return ofReplacement(command, hasDigests);
    }

    private static long ofReplacement(final ReplaceOrder command, final boolean hasDigests)
    {
        final OrderReference target = command.target;
        final boolean isById = NULL_VALUE != target.orderId;
        return of(
            command.replacement, isById ? target.orderId : hash(target.clientOrderId, target.accountId, hasDigests));
    }

    /**
     * Hashes one order of a list. The hash covers the whole list, so any of its orders detects a resend.
     *
     * @param known the order that already has this order's id, or null.
     */
    static long of(final PlaceOrderList command, final int number, final Order known, final int featureLevel)
    {
        final boolean hasDigests = Feature.DISTINCT_HASHES.isOn(featureLevel) &&
            (null == known || known.fingerprint() != ofList(command, number, false));
        return ofList(command, number, hasDigests);
    }

    private static long ofList(final PlaceOrderList command, final int number, final boolean hasDigests)
    {
        long hash =
            Hashing64.mix(command.contingencyType.code(), hash(command.clientListId, command.accountId, hasDigests));
        for (int i = 0; i < command.contingencyType.orderCount(); i++)
        {
            hash = Hashing64.mix(hash, of(command.orders[i], NULL_VALUE));
            hash = Hashing64.mix(hash, hash(command.orders[i].clientOrderId, command.accountId, hasDigests));
            hash = 0 == command.trailingBps[i] ? hash : Hashing64.mix(hash, command.trailingBps[i]);
        }
        return Hashing64.finish(Hashing64.mix(hash, number));
    }

    private static long hash(final RequestId id, final long accountId, final boolean isDigest)
    {
        return isDigest ? id.digest(accountId, 0) : id.hash(accountId);
    }

    static long of(final PlaceTrailingStop command)
    {
        return Hashing64.finish(Hashing64.mix(of(command.order, NULL_VALUE), command.trailingBps));
    }

    /**
     * Hashes an order. The target key is NULL_VALUE unless the order replaces another. A replacement takes its side
     * from the target, so its own side is left out.
     */
    static long of(final PlaceOrder command, final long targetKey)
    {
        final int side = NULL_VALUE != targetKey || null == command.side ? 0xF : command.side.code();
        final int codes = side | (null == command.orderType ? 0xF : command.orderType.code()) << 4 |
            (null == command.timeInForce ? 0xF : command.timeInForce.code()) << 8 |
            (null == command.selfTradePrevention ? 0xF : command.selfTradePrevention.code()) << 12;
        long hash = Hashing64.mix(codes, command.instrumentId);
        hash = Hashing64.mix(hash, command.price);
        hash = Hashing64.mix(hash, command.quantity);
        hash = Hashing64.mix(hash, command.quoteQuantity);
        hash = Hashing64.mix(hash, command.stopPrice);
        hash = Hashing64.mix(hash, command.displayQuantity);
        hash = Hashing64.mix(hash, command.expireTimeNs);
        if (null != command.options)
        {
            // Fingerprints are stored, so options that fit the short form must hash the same at every feature level.
            hash = Hashing64.mix(hash, command.options.shortFormStrategyId());
            hash = Hashing64.mix(hash, command.options.shortFormStrategyType());
            hash = Hashing64.mix(hash, command.pegPriceType().code() | command.pegOffset() << Byte.SIZE);
            hash = command.options.fitsShortForm() ? hash : Hashing64.mix(hash, command.options);
        }
        return Hashing64.finish(Hashing64.mix(hash, targetKey));
    }
}
