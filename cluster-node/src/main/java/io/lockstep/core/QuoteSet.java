package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Finds an account's quotes in one instrument, and matches them to the levels of a command. A quote is an open limit
 * order whose client order id is {@code q:} and its own order id, so quotes need no state of their own. Reused.
 */
final class QuoteSet
{
    static final int NO_LEVEL = -1;

    private static final long PREFIX = 'q' | ':' << Byte.SIZE;
    private static final int PREFIX_LENGTH = 2;

    private final int[] orderByLevel = new int[ExchangeLimits.MAX_QUOTE_LEVELS];
    private final long[] heldBySide = new long[Side.values().length];
    private final long[] idWords = new long[3];
    private final RequestId id = new RequestId();
    private final ExchangeState state;
    private final Order order;
    private int instrumentId;
    private int firstQuote;
    private int quoteCount;
    private int otherCount;
    private int matchedCount;
    private long latestRequestTimeNs;

    QuoteSet(final ExchangeState state)
    {
        this.state = state;
        order = state.memory.newView();
    }

    /** Returns the client order id of the quote with this order id. The object is valid until the next call. */
    RequestId clientOrderIdOf(final long orderId)
    {
        int index = PREFIX_LENGTH;
        for (long left = orderId; left >= 10; left /= 10)
        {
            index++;
        }

        idWords[0] = PREFIX;
        idWords[1] = 0;
        idWords[2] = 0;
        for (long left = orderId; index >= PREFIX_LENGTH; left /= 10, index--)
        {
            idWords[index / Long.BYTES] |= '0' + left % 10 << index % Long.BYTES * Byte.SIZE;
        }
        return id.set(idWords[0], idWords[1], idWords[2], 0, 0);
    }

    boolean isQuote(final Order open)
    {
        return open.instrumentId() == instrumentId && isQuoteOfAnyInstrument(open);
    }

    /**
     * Checks the order's terms as well as its client order id. A trader can guess the next order id, and so give a
     * quote's client order id to a stop, an iceberg or an order of a list.
     */
    boolean isQuoteOfAnyInstrument(final Order open)
    {
        return (open.isMakerOnly() || OrderType.LIMIT == open.orderType()) && !open.isInList() &&
            !open.isGoodTillDate() && NULL_VALUE == open.displayLots() &&
            open.clientOrderId().isSame(clientOrderIdOf(open.orderId()));
    }

    /**
     * Reads the account's open orders once. A level is matched to the oldest quote at its side and price.
     *
     * @param account null for an unknown account.
     * @param mustFit whether to match only a quote that can be kept for the level's quantity.
     */
    void find(final Account account, final ReplaceQuotes command, final boolean mustFit)
    {
        instrumentId = command.instrumentId;
        firstQuote = Order.NONE;
        quoteCount = 0;
        otherCount = 0;
        matchedCount = 0;
        latestRequestTimeNs = NULL_VALUE;
        Arrays.fill(orderByLevel, Order.NONE);
        Arrays.fill(heldBySide, 0);

        final int first = null == account ? Order.NONE : account.firstOrder();
        for (int next = first; Order.NONE != next; next = order.nextOfAccount())
        {
            if (isQuote(order.at(next)))
            {
                firstQuote = 0 == quoteCount++ ? next : firstQuote;
                latestRequestTimeNs = Math.max(latestRequestTimeNs, order.requestTimeNs());
                heldBySide[order.side().ordinal()] += order.heldAmount();
                match(command, mustFit);
            }
            else if (order.instrumentId() == instrumentId)
            {
                otherCount++;
            }
        }
    }

    private void match(final ReplaceQuotes command, final boolean mustFit)
    {
        final Side side = order.side();
        final long price = order.instrument().price(order.priceTicks());
        for (int i = 0, count = command.storedCount(); i < count; i++)
        {
            final ReplaceQuotes.Level level = command.levels[i];
            if (level.price == price && level.side == side && Order.NONE == orderByLevel[i] &&
                (!mustFit || (fits(level.quantity) && isOfConnection(command.options))))
            {
                orderByLevel[i] = order.ref();
                matchedCount++;
                return;
            }
        }
    }

    /**
     * A command with a connection id keeps only that connection's quotes, so that a disconnect cancels all its levels.
     */
    private boolean isOfConnection(final OrderFieldValues options)
    {
        return null == options ||
            (options.get(OrderField.CONNECTION_ID) == order.fields().get(OrderField.CONNECTION_ID) &&
            state.sessions.currentSessionId() == order.fields().get(OrderField.SESSION_ID));
    }

    /** Whether the quote has this open quantity, or may be reduced to it. */
    private boolean fits(final long quantity)
    {
        final long lots = order.instrument().lots(quantity);
        if (lots <= 0 || lots > order.leavesLots() || order.instrument().quantity(lots) != quantity)
        {
            return false;
        }
        final int maxAmendments = state.orderCounts.limits(instrumentId).maxAmendments();
        return lots == order.leavesLots() || 0 == maxAmendments || order.amendmentCount() < maxAmendments;
    }

    /** Returns the reference to the level's quote, or {@link Order#NONE}. */
    int orderAt(final int level)
    {
        return orderByLevel[level];
    }

    /** Returns the level that a quote is matched to, or {@link #NO_LEVEL}. */
    int levelOf(final Order quote)
    {
        for (int i = 0; i < orderByLevel.length; i++)
        {
            if (orderByLevel[i] == quote.ref())
            {
                return i;
            }
        }
        return NO_LEVEL;
    }

    /** Returns the reference to the oldest quote. */
    int firstQuote()
    {
        return firstQuote;
    }

    int quoteCount()
    {
        return quoteCount;
    }

    int matchedCount()
    {
        return matchedCount;
    }

    /** Returns the number of the account's open orders in the instrument that are no quotes. */
    int otherCount()
    {
        return otherCount;
    }

    long heldAmount(final Side side)
    {
        return heldBySide[side.ordinal()];
    }

    /** Returns the latest request time of a quote, NULL_VALUE if there is none. */
    long latestRequestTimeNs()
    {
        return latestRequestTimeNs;
    }
}
