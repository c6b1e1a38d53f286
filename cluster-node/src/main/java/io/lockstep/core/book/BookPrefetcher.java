package io.lockstep.core.book;

import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.UBSCore;

/**
 * Prefetches the parts of the books that upcoming commands will read.
 * <p>
 * One command chases pointers, so its cache misses are serial. Misses of different commands can overlap, so each step
 * runs for all commands before the next step. This is group prefetching: Chen et al., "Improving Hash Join Performance
 * through Prefetching", ICDE 2004.
 * <p>
 * A step first gathers its addresses, and then loads them in a loop of a few instructions, so that the processor
 * overlaps many iterations. Where an order or level is missing it reads record 0, which always exists.
 * <p>
 * Nothing here changes the books, so wrong hints are harmless. Single-threaded; allocates nothing.
 */
public final class BookPrefetcher
{
    /** Maximum number of commands announced between two calls of {@link #read}. A larger number was no faster. */
    public static final int MAX_COMMANDS = 64;
    /** With fewer open orders the books stay in the cache, and prefetching costs more than it saves. */
    public static final int LEAST_ORDERS = 16_384;

    /** The distance from a reference to the second cache line of its order. */
    private static final int SECOND_LINE = BookAllocator.ORDER_UNITS / 2;

    private final Books books;
    private final BookAllocator memory;
    private final UBSCore ubs;
    private final OrdersById openById;
    private final Order view;
    private final PriceLevels levels;

    /** Per command: the id of the order that it refers to. */
    private final long[] orderIds = new long[MAX_COMMANDS];
    /** Per command: its order. The extra last entry is always 0 and stands for a new order, which has no record yet. */
    private final int[] orders = new int[MAX_COMMANDS + 1];
    private int count;
    /** Indexes of the commands that may close their order. */
    private final int[] ending = new int[MAX_COMMANDS];
    private int endingCount;
    /** Indexes of the commands whose order joins a price level. The next arrays have its side, price and level. */
    private final int[] joining = new int[MAX_COMMANDS];
    private final int[] sides = new int[MAX_COMMANDS];
    private final long[] priceTicks = new long[MAX_COMMANDS];
    private final int[] joined = new int[MAX_COMMANDS];
    private int joiningCount;
    private final PricePage[] pages = new PricePage[MAX_COMMANDS];
    /** The orders that are alone at their price. Only the removal of such an order touches its price page. */
    private final int[] alone = new int[MAX_COMMANDS];
    private int aloneCount;
    /** Both cache lines of each command's order. */
    private final int[] orderLines = new int[2 * MAX_COMMANDS];
    /**
     * The records that commands link or unlink, at most eight for each. One loop loads them all, because a short loop
     * waits for a whole miss with little to overlap it.
     */
    private final int[] linked = new int[8 * MAX_COMMANDS];
    private int linkedCount;
    private final int[] accounts = new int[MAX_COMMANDS];
    private final int[] balances = new int[MAX_COMMANDS];
    /**
     * A call through this array is megamorphic, so C2 compiles each stage by itself. Inlined into one large caller, the
     * stages can exhaust its inlining budget. Their loops then make calls, and overlap far fewer misses.
     */
    private final Runnable[] stages = {this::findOrdersAndPages, this::readJoinedLevels, this::readNeighbours};
    /** Keeps the JIT compiler from eliminating the prefetching reads. */
    private long sum;

    public BookPrefetcher(final Books books, final BookAllocator memory, final OrdersById openById, final UBSCore ubs)
    {
        this.books = books;
        this.memory = memory;
        this.ubs = ubs;
        this.openById = openById;
        view = memory.newView();
        levels = memory.levels();
    }

    /** Announces a command that reduces or closes an open order. */
    public void onChange(final long orderId)
    {
        ending[endingCount++] = count;
        orderIds[count++] = orderId;
    }

    /** Announces a command that moves an open order to a new price. */
    public void onMove(final long orderId, final int instrumentId, final long ticks)
    {
        join(count, Books.sideNumber(instrumentId, Side.BUY), ticks);
        orderIds[count++] = orderId;
    }

    /** Announces a command that closes an open order and places a new one at the given price. */
    public void onReplace(final long orderId, final int instrumentId, final long ticks)
    {
        ending[endingCount++] = count;
        onMove(orderId, instrumentId, ticks);
    }

    /** Announces a command that places an order. */
    public void onArrival(final int instrumentId, final Side side, final long ticks)
    {
        join(MAX_COMMANDS, Books.sideNumber(instrumentId, side), ticks);
    }

    /** Announces the newest open order and the oldest kept order of a new order's account, once for each command. */
    public void onOwner(final int lastOrder, final int firstKeptOrder)
    {
        linked[linkedCount++] = lastOrder + SECOND_LINE;
        linked[linkedCount++] = firstKeptOrder;
    }

    private void join(final int command, final int sideNumber, final long ticks)
    {
        joining[joiningCount] = command;
        sides[joiningCount] = sideNumber;
        priceTicks[joiningCount] = ticks;
        joiningCount++;
    }

    /** Prefetches for all announced commands. Each loop reads addresses that an earlier loop found. */
    public void read()
    {
        if (count + joiningCount > 0)
        {
            for (final Runnable stage : stages)
            {
                stage.run();
            }
        }
        else
        {
            // Only accounts can have been announced, as is usual with small books.
            memory.prefetch(linked, linkedCount);
        }
        linkedCount = 0;
        count = 0;
        endingCount = 0;
        joiningCount = 0;
    }

    private void findOrdersAndPages()
    {
        for (int i = 0; i < count; i++)
        {
            orders[i] = openById.peek(orderIds[i]);
        }
        readOrders();
        findPages();
    }

    private void readOrders()
    {
        for (int i = 0; i < count; i++)
        {
            orderLines[2 * i] = orders[i];
            orderLines[2 * i + 1] = orders[i] + SECOND_LINE;
        }
        memory.prefetch(orderLines, 2 * count);
    }

    /** Finds the price pages that orders join. */
    private void findPages()
    {
        for (int i = 0; i < joiningCount; i++)
        {
            // The lowest bit of a side number means sell. For an open order, that bit comes from its record. A new
            // order reads the all-zero record 0, so its announced side stays unchanged.
            final BookSide side = books.side(sides[i] | view.at(orders[joining[i]]).sideNumber() & 1);
            pages[i] = side.peekPage(priceTicks[i]);
            joined[i] = side.slotOf(priceTicks[i]);
        }
    }

    /** Reads the levels that orders join, to find the last order of each. */
    private void readJoinedLevels()
    {
        for (int i = 0; i < joiningCount; i++)
        {
            joined[i] = null == pages[i] ? 0 : joined[i] + pages[i].levels;
        }
        memory.prefetch(joined, joiningCount);
        for (int i = 0; i < joiningCount; i++)
        {
            linked[linkedCount + i] = levels.last(joined[i]);
        }
        linkedCount += joiningCount;
    }

    /**
     * Reads the records that earlier steps gathered, and each order's neighbours, level, account and balance. For an
     * order that closes, it adds the neighbours in the account's list. For a lone order, it adds the price page.
     */
    private void readNeighbours()
    {
        int refCount = linkedCount;
        aloneCount = 0;
        for (int i = 0; i < count; i++)
        {
            final int next = view.at(orders[i]).next();
            final int previous = view.previous();
            linked[refCount++] = next;
            linked[refCount++] = previous;
            linked[refCount++] = view.level();
            accounts[i] = view.accountIndex();
            balances[i] = view.payHandle();
            alone[aloneCount] = orders[i];
            aloneCount += next == previous ? 1 : 0;
        }
        for (int i = 0; i < endingCount; i++)
        {
            view.at(orders[ending[i]]);
            linked[refCount++] = view.nextOfAccount() + SECOND_LINE;
            linked[refCount++] = view.previousOfAccount() + SECOND_LINE;
        }
        memory.prefetch(linked, refCount);
        ubs.prefetchAccounts(accounts, count);
        ubs.prefetchBalances(balances, count);
        readPagesOfLoneOrders();
    }

    private void readPagesOfLoneOrders()
    {
        long read = 0;
        for (int i = 0; i < aloneCount; i++)
        {
            if (Order.NONE != alone[i])
            {
                final PricePage page = books.side(view.at(alone[i]).sideNumber()).peekPage(view.priceTicks());
                read += null == page ? 0 : page.key;
            }
        }
        sum += read;
    }
}
