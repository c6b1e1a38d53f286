package io.lockstep.core;

import io.lockstep.core.book.BookPrefetcher;
import io.lockstep.core.book.Order;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.order.OrderRegistry;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Prefetches the records that upcoming commands will read; see {@link BookPrefetcher} and {@link AccountPrefetcher}.
 * Announce the commands and call {@link #read} before applying them.
 * <p>
 * Prefetching changes no state, so announced commands may be invalid, never arrive, or differ between nodes.
 * Single-threaded; allocates nothing.
 */
public final class CommandPrefetcher
{
    /** Maximum number of commands announced between two calls of {@link #read}. */
    public static final int MAX_COMMANDS = BookPrefetcher.MAX_COMMANDS;

    /** The records and balances of fewer accounts stay in the second-level cache. */
    private static final int LEAST_ACCOUNTS = 1_024;
    /** Fewer searches have too few misses to overlap, whatever the size of the batch. */
    private static final int LEAST_ID_SEARCHES = 8;

    private final ExchangeState state;
    private final UBSCore ubs;
    private final OrderRegistry registry;
    private final AccountPrefetcher accounts;
    private final BookPrefetcher books;
    private final Order order;
    private long lastIdSearchCount;

    CommandPrefetcher(final ExchangeState state)
    {
        this.state = state;
        ubs = state.ubs;
        registry = state.orders;
        books = new BookPrefetcher(state.books, state.memory, registry.openById(), ubs);
        accounts = new AccountPrefetcher(state, books);
        order = state.memory.newView();
    }

    /**
     * Commits the memory of the tables that commands reach at random. Call it before the first command of a core that
     * serves clients. A short-lived core is faster without it.
     */
    public void preTouch()
    {
        registry.tradedIds().preTouch();
    }

    /** Whether the books are large enough for prefetching to save more than it costs. */
    public boolean isWorthwhile()
    {
        return registry.openCount() >= BookPrefetcher.LEAST_ORDERS;
    }

    /**
     * Returns whether many client order ids were searched for, and resets their count. Each search has cache misses in
     * large indexes, so {@link #onAccount} then pays even with few accounts.
     */
    public boolean takeManyIdSearches()
    {
        final long count = registry.idSearchCount() - lastIdSearchCount;
        lastIdSearchCount += count;
        return count >= LEAST_ID_SEARCHES;
    }

    /** Whether {@link #onAccount} saves more than it costs, whatever the client order ids are. */
    public boolean hasManyAccounts()
    {
        return ubs.accountCount() >= LEAST_ACCOUNTS;
    }

    /** Announces a new order for a small book: only its account, balances and id are prefetched. */
    public void onAccount(final long accountId, final int instrumentId, final RequestId clientOrderId)
    {
        final Instrument instrument = state.referenceData.instrument(instrumentId);
        if (null != instrument)
        {
            accounts.onNewOrder(accountId, clientOrderId, instrument);
        }
    }

    /** Announces a new order. Reads only its account, instrument, side, price and client order id. */
    public void onNewOrder(final PlaceOrder command)
    {
        final Instrument instrument = state.referenceData.instrument(command.instrumentId);
        if (null != instrument && null != command.side)
        {
            accounts.onNewOrder(command.accountId, command.clientOrderId, instrument);
            books.onArrival(command.instrumentId, command.side, instrument.ticks(command.price));
        }
    }

    /** Announces that an order will be cancelled or amended. */
    public void onChange(final OrderReference target)
    {
        books.onChange(orderId(target));
    }

    /** Announces that an order will be moved to a new price, given as a mantissa. */
    public void onMove(final OrderReference target, final long price)
    {
        final Instrument instrument = state.referenceData.instrument(target.instrumentId);
        if (null != instrument)
        {
            books.onMove(orderId(target), target.instrumentId, instrument.ticks(price));
        }
    }

    /**
     * Announces that an order will be replaced. Reads only the target, and the replacement's account, price and client
     * order id.
     */
    public void onReplace(final ReplaceOrder command)
    {
        final Instrument instrument = state.referenceData.instrument(command.target.instrumentId);
        if (null != instrument)
        {
            accounts.onNewOrder(command.replacement.accountId, command.replacement.clientOrderId, instrument);
            books.onReplace(
                orderId(command.target), instrument.instrumentId(), instrument.ticks(command.replacement.price));
        }
    }

    private long orderId(final OrderReference target)
    {
        return NULL_VALUE != target.orderId ? target.orderId :
            order.at(registry.peekOpen(registry.idHash(target.accountId, target.clientOrderId))).orderId();
    }

    /** Prefetches for all announced commands. */
    public void read()
    {
        accounts.read();
        books.read();
    }
}
