package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.Account;
import org.agrona.collections.IntArrayList;

/** Sets maker protections, counts the fills of protected quotes, and pulls the quotes of those that trip. */
final class MakerProtectionHandler
{
    /** The accounts that the current taker has tripped, in its instrument. */
    private final IntArrayList tripped = new IntArrayList();
    private final ExchangeState state;
    private final MakerProtectionTable protections;
    private final MatchingEngine engine;
    private final QuoteSet quotes;
    private final Order order;
    private int trippedInstrumentId;

    MakerProtectionHandler(final ExchangeState state, final MatchingEngine engine)
    {
        this.state = state;
        this.engine = engine;
        protections = state.protections;
        quotes = new QuoteSet(state);
        order = state.memory.newView();
    }

    RejectCode set(final long accountId, final int instrumentId, final long maxQuantity, final long intervalNs)
    {
        final Account account = state.ubs.account(accountId);
        if (null == account)
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        if (null == state.referenceData.instrument(instrumentId))
        {
            return RejectCode.UNKNOWN_INSTRUMENT;
        }
        if (maxQuantity < 0)
        {
            return RejectCode.INVALID_QUANTITY;
        }
        if (0 == maxQuantity)
        {
            protections.remove(account.accountIndex(), instrumentId);
            return RejectCode.NONE;
        }
        if (intervalNs <= 0 || intervalNs > ExchangeLimits.MAX_PROTECTION_INTERVAL_NS)
        {
            return RejectCode.INVALID_EXPIRY;
        }
        if (protections.size() >= ExchangeLimits.MAX_MAKER_PROTECTIONS &&
            null == protections.find(account.accountIndex(), instrumentId))
        {
            return RejectCode.BUSY;
        }
        protections.set(account, instrumentId, maxQuantity, intervalNs);
        return RejectCode.NONE;
    }

    void onFill(final Order maker, final long lots)
    {
        final MakerProtection protection = protections.find(maker.accountIndex(), maker.instrumentId());
        if (null != protection && !protection.isTripped() && isProtected(maker))
        {
            protection.onFill(maker.instrument().quantity(lots), state.nowNs);
            if (protection.isTripped())
            {
                tripped.addInt(maker.accountIndex());
                trippedInstrumentId = maker.instrumentId();
            }
        }
    }

    /** Protects post-only orders outside lists, and quotes. A quote placed during an auction is a plain limit order. */
    private boolean isProtected(final Order open)
    {
        return open.isMakerOnly() ? !open.isInList() : quotes.isQuoteOfAnyInstrument(open);
    }

    /**
     * Cancels the quotes of tripped accounts. This runs only after the taker has finished matching, because a FOK or
     * MARKET order was planned with these quotes in the book.
     */
    void pullTripped()
    {
        while (!tripped.isEmpty())
        {
            int next = state.ubs.accountAt(tripped.removeAt(0)).firstOrder();
            while (Order.NONE != next)
            {
                next = order.at(next).nextOfAccount();
                if (order.instrumentId() == trippedInstrumentId && isProtected(order))
                {
                    engine.cancel(order, OrderStatus.CANCELED, CloseReason.MAKER_PROTECTION);
                }
            }
        }
    }
}
