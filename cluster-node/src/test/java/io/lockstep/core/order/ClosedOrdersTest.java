package io.lockstep.core.order;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.SampleOrders;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.order.ChainRole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;

import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class ClosedOrdersTest
{
    private static final int ORDERS = 2 * ExchangeLimits.MAX_CLOSED_ORDERS + 1_000;
    private static final int ACCOUNTS = 5;
    private static final int CHECKED = 40_000;

    private final SampleOrders samples = new SampleOrders(ACCOUNTS);
    private final BitSet evicted = new BitSet();
    private final ClosedOrders closed = new ClosedOrders(
        samples.ubs, samples.referenceData, samples.memory, (order) -> evicted.set((int)order.fingerprint()));
    private final RequestId id = new RequestId();

    /** Of each order: its account, how many that account had ended before, when it was asked for. */
    private final int[] owners = new int[ORDERS];
    private final int[] numbers = new int[ORDERS];
    private final long[] requestTimesNs = new long[ORDERS];
    private final int[] totals = new int[ACCOUNTS];

    @Test
    void shouldRememberTheLastOfAllAndTheLastOfEachAccount()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        System.out.println("ClosedOrdersTest -Dlockstep.seed=" + seed);
        final Random random = new Random(seed);
        int count = 0;
        // Before the window is full, when it has just been, and when all of it was written over.
        for (final int end : new int[]{1_000, ExchangeLimits.MAX_CLOSED_ORDERS + 1_000, ORDERS})
        {
            for (; count < end; count++)
            {
                end(count, random);
            }
            for (int i = 0; i < CHECKED; i++)
            {
                check(random.nextInt(count), count);
            }
            // Where the window begins, and where there is nothing yet.
            for (int i = -20; i < 20; i++)
            {
                check(Math.floorMod(count - ExchangeLimits.MAX_CLOSED_ORDERS + i, count), count);
            }
            // Too few are kept beyond the window for a random pick to meet them.
            for (int index = 0; index < count - ExchangeLimits.MAX_CLOSED_ORDERS; index++)
            {
                if (isRemembered(index, count))
                {
                    check(index, count);
                }
            }
            checkForgotten(count);
        }
    }

    @Test
    void shouldKnowTheIdsOfAFullListOfKeptOrdersAndFewOthers()
    {
        final Account account = samples.ubs.accountAt(0);
        account.keptOrders(Order.NONE, ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT);
        int falsePositives = 0;
        for (int index = 0; index < CHECKED; index++)
        {
            falsePositives += account.mayHaveKept(clientId(index)) ? 1 : 0;
            account.onOrderKept(Order.NONE, clientId(index));
            final int oldest = Math.max(0, index + 1 - ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT);
            assertTrue(account.mayHaveKept(clientId(oldest)) && account.mayHaveKept(clientId(index)), "id " + index);
        }
        assertTrue(falsePositives < CHECKED / 20, falsePositives + " new ids would read the kept orders");
    }

    /** The higher its number, the fewer orders an account has: of the last, the window has fewer than it always may. */
    private void end(final int index, final Random random)
    {
        int owner = 7 == index % (ExchangeLimits.MAX_CLOSED_ORDERS / 5) ? ACCOUNTS - 1 : 0;
        while (owner < ACCOUNTS - 2 && 0 == random.nextInt(12))
        {
            owner++;
        }
        owners[index] = owner;
        numbers[index] = totals[owner]++;
        requestTimesNs[index] = random.nextLong() >>> 1;
        samples.draft.clientOrderId.set(clientId(index));
        samples.draft.fingerprint = index;
        samples.draft.requestTimeNs = requestTimesNs[index];
        // Ids are not in the order of ending, as orders rest for some time.
        final Order order = samples.create(orderId(index), owner);
        final long wideHash = (long)idHash(index) << Integer.SIZE;
        closed.add(order.owner(), order, wideHash, OrderStatus.CANCELED, CloseReason.USER_REQUEST, ChainRole.UNKNOWN);
        samples.memory.discard(order);
    }

    /** Few of them, so that many orders share one. */
    private int idHash(final int index)
    {
        return (int)(clientId(index).hash(owners[index]) >>> 44);
    }

    private static long orderId(final int index)
    {
        return (index ^ 0x2A55) * 3L;
    }

    private RequestId clientId(final int index)
    {
        return id.set(1L << 40 | index, 0 == index % 2 ? 0 : index, 0, 0, index % 3);
    }

    private boolean isRemembered(final int index, final int count)
    {
        return index >= count - ExchangeLimits.MAX_CLOSED_ORDERS ||
            totals[owners[index]] - numbers[index] <= ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT;
    }

    private void check(final int index, final int count)
    {
        final int owner = owners[index];
        final int other = (owner + 1) % ACCOUNTS;
        final int hash = idHash(index);
        final String what = "order " + index + " of " + count;
        final boolean expected = isRemembered(index, count);
        assertEquals(expected, isShown(closed.find(owner, clientId(index), hash), index), what);
        assertEquals(expected, isShown(closed.find(owner, orderId(index)), index), what);
        // The same hash with another account or another id must not match.
        assertNull(closed.find(other, clientId(index), hash), what);
        assertNull(closed.find(other, orderId(index)), what);
        assertNull(closed.find(owner, id.set("other"), hash), what);
        assertNull(closed.find(owner, orderId(index) + 1), what);
    }

    private boolean isShown(final Order order, final int index)
    {
        assertTrue(null == order || (order.orderId() == orderId(index) && order.fingerprint() == index &&
            order.clientOrderId().isSame(clientId(index)) && order.requestTimeNs() == requestTimesNs[index] &&
            order.status() == OrderStatus.CANCELED && order.closeReason() == CloseReason.USER_REQUEST));
        return null != order;
    }

    private void checkForgotten(final int count)
    {
        final long[] latestNs = new long[ACCOUNTS];
        Arrays.fill(latestNs, NULL_VALUE);
        for (int index = 0; index < count; index++)
        {
            assertEquals(!isRemembered(index, count), evicted.get(index));
            if (!isRemembered(index, count))
            {
                latestNs[owners[index]] = Math.max(latestNs[owners[index]], requestTimesNs[index]);
            }
        }
        for (int owner = 0; owner < ACCOUNTS; owner++)
        {
            assertEquals(latestNs[owner], samples.ubs.accountAt(owner).forgottenRequestTimeNs(), "account " + owner);
        }
        assertTrue(count <= ExchangeLimits.MAX_CLOSED_ORDERS ||
            samples.ubs.accountAt(ACCOUNTS - 1).keptOrderCount() > 0,
            "the last account has some beyond the window");
    }
}
