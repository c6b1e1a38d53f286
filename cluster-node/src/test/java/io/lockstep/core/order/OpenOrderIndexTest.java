package io.lockstep.core.order;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.SampleOrders;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.order.ChainRole;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The registry's results do not depend on when an account is indexed. */
class OpenOrderIndexTest
{
    private static final int ACCOUNTS = 4;
    private static final int STEPS = 50_000;

    private final SampleOrders samples = new SampleOrders(ACCOUNTS);
    private final OrderRegistry registry = new OrderRegistry(samples.ubs, samples.referenceData, samples.memory);
    private final RequestId id = new RequestId();
    private long lastId;

    private record Open(int ref, String clientOrderId)
    {
    }

    private Account account(final int accountIndex)
    {
        return samples.ubs.accountAt(accountIndex);
    }

    private Open place(final int accountIndex)
    {
        final String clientOrderId = Long.toString(++lastId);
        samples.draft.clientOrderId.set(clientOrderId);
        samples.draft.orderId = lastId;
        samples.draft.accountIndex = accountIndex;
        assertNull(registry.find(account(accountIndex), samples.draft.clientOrderId));
        final Order order = registry.create(samples.draft, samples.at(Order.NONE));
        registry.list(order);
        return new Open(order.ref(), clientOrderId);
    }

    private void end(final Open open)
    {
        registry.end(samples.at(open.ref()), OrderStatus.CANCELED, CloseReason.USER_REQUEST, ChainRole.UNKNOWN);
        registry.discard(samples.at(open.ref()));
    }

    @Test
    void shouldIndexAnAccountUnaskedAtTheBound()
    {
        final Open first = place(0);
        for (int count = 2; count < OpenOrderIndex.MAX_UNINDEXED_ORDERS; count++)
        {
            place(0);
        }
        assertFalse(account(0).isIndexed(), "ids that count up ask nothing");
        final Open last = place(0);
        assertTrue(account(0).isIndexed());
        assertEquals(first.ref(), registry.open(account(0), id.set(first.clientOrderId())));
        assertEquals(last.ref(), registry.open(account(0), id.set(last.clientOrderId())));
        assertCount(0, OpenOrderIndex.MAX_UNINDEXED_ORDERS, "at the bound");
    }

    @Test
    void shouldNotIndexAnAccountWithoutOpenOrders()
    {
        assertEquals(Order.NONE, registry.open(account(0), id.set("unknown")));
        assertFalse(account(0).isIndexed());
    }

    @Test
    void shouldAnswerAsAListDoes()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final String what = "-Dlockstep.seed=" + seed;
        final SplittableRandom random = new SplittableRandom(seed);
        final List<List<Open>> model = new ArrayList<>();
        while (model.size() < ACCOUNTS)
        {
            model.add(new ArrayList<>());
        }
        final List<String> gone = new ArrayList<>(List.of("never"));
        int firstQuestions = 0;
        for (int step = 0; step < STEPS; step++)
        {
            final int owner = random.nextInt(ACCOUNTS);
            final List<Open> open = model.get(owner);
            final int draw = random.nextInt(20);
            if (open.isEmpty() || draw < 7)
            {
                open.add(place(owner));
                continue;
            }
            final int chosen = random.nextInt(open.size());
            if (draw < 16)
            {
                gone.add(open.get(chosen).clientOrderId());
                end(open.remove(chosen));
            }
            else if (draw < 18)
            {
                gone.add(open.get(chosen).clientOrderId());
                open.set(chosen, rename(open.get(chosen), random.nextBoolean()));
            }
            else
            {
                firstQuestions += account(owner).isIndexed() ? 0 : 1;
                if (18 == draw)
                {
                    assertCount(owner, open.size(), what);
                }
                assertEquals(open.get(chosen).ref(),
                    registry.open(account(owner), id.set(open.get(chosen).clientOrderId())), what);
                assertEquals(Order.NONE, registry.open(account(owner), id.set(gone.getLast())), what);
            }
        }
        assertTrue(firstQuestions > 100, firstQuestions + " questions met an account without an index, " + what);
    }

    /** A long id needs a second record. */
    private Open rename(final Open open, final boolean isLong)
    {
        final String clientOrderId = (isLong ? "more-than-sixteen-" : "") + ++lastId;
        registry.rename(samples.at(open.ref()), id.set(clientOrderId));
        return new Open(open.ref(), clientOrderId);
    }

    private void assertCount(final int accountIndex, final int count, final String what)
    {
        assertTrue(registry.hasOpen(account(accountIndex), 1, count), what);
        assertFalse(registry.hasOpen(account(accountIndex), 1, count + 1), what);
        assertFalse(registry.hasOpen(account(accountIndex), 2, 1), what);
    }
}
