package io.lockstep.core;

import io.lockstep.core.book.BookPrefetcher;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.order.OrderRegistry;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;

import java.util.Arrays;

import static io.lockstep.core.book.BookPrefetcher.MAX_COMMANDS;

/**
 * Prefetches what upcoming new orders will read outside the books: accounts, balances, and the indexes of client order
 * ids. As in {@link BookPrefetcher}, each step runs for all orders before the next. Announcing an order reads none of
 * these, because a cache miss during decoding would overlap with no other miss.
 */
final class AccountPrefetcher
{
    private final UBSCore ubs;
    private final OrderRegistry registry;
    private final BookPrefetcher books;

    private final long[] accountIds = new long[MAX_COMMANDS];
    private final RequestId[] clientOrderIds = new RequestId[MAX_COMMANDS];
    private final int[] accounts = new int[MAX_COMMANDS];
    /**
     * Two entries for each order. They hold the ids of its assets at first, which are then overwritten with the handles
     * of its balances.
     */
    private final int[] balances = new int[2 * MAX_COMMANDS];
    private final int[] closedIdHashes = new int[MAX_COMMANDS];
    private final int[] openIdHashes = new int[MAX_COMMANDS];
    private int count;
    /** Keeps the JIT compiler from eliminating the prefetching reads. */
    private long sum;

    AccountPrefetcher(final ExchangeState state, final BookPrefetcher books)
    {
        ubs = state.ubs;
        registry = state.orders;
        this.books = books;
        Arrays.setAll(clientOrderIds, (i) -> new RequestId());
    }

    void onNewOrder(final long accountId, final RequestId clientOrderId, final Instrument instrument)
    {
        accountIds[count] = accountId;
        clientOrderIds[count].set(clientOrderId);
        balances[2 * count] = instrument.baseAssetId();
        balances[2 * count + 1] = instrument.quoteAssetId();
        count++;
    }

    void read()
    {
        for (int i = 0; i < count; i++)
        {
            // Account index 0 stands in for an unknown account. The revenue account has that index from genesis on.
            accounts[i] = Math.max(0, ubs.peekAccount(accountIds[i]));
        }
        ubs.prefetchAccounts(accounts, count);
        for (int i = 0; i < 2 * count; i++)
        {
            balances[i] = ubs.peekBalance(accounts[i >> 1], balances[i]);
        }
        ubs.prefetchBalances(balances, 2 * count);
        announceOwnOrders();
        sum += readIds();
        count = 0;
    }

    /**
     * Announces each account's newest open order, to which a new order is linked, and its oldest kept closed order,
     * which is evicted when another one is kept.
     */
    private void announceOwnOrders()
    {
        for (int i = 0; i < count; i++)
        {
            final Account account = ubs.accountAt(accounts[i]);
            books.onOwner(account.lastOrder(), account.firstKeptOrder());
        }
    }

    private long readIds()
    {
        int closedCount = 0;
        int openCount = 0;
        for (int i = 0; i < count; i++)
        {
            final Account account = ubs.accountAt(accounts[i]);
            final boolean isLookedUp = !account.isGreatestId(clientOrderIds[i]);
            if (isLookedUp || account.isIndexed())
            {
                final int idHash = registry.idHash(accountIds[i], clientOrderIds[i]);
                closedIdHashes[closedCount] = idHash;
                closedCount += isLookedUp ? 1 : 0;
                openIdHashes[openCount] = idHash;
                openCount += account.openOrderCount() > 0 ? 1 : 0;
            }
        }
        registry.prefetchClosedIds(closedIdHashes, closedCount);
        long read = 0;
        for (int i = 0; i < openCount; i++)
        {
            read += registry.peekOpen(openIdHashes[i]);
        }
        return read;
    }
}
