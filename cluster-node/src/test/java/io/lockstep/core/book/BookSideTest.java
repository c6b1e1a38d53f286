package io.lockstep.core.book;

import io.lockstep.core.types.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares a book side with a sorted map of lists. */
class BookSideTest
{
    private static final int STEPS = 6_000;

    private final SampleOrders orders = new SampleOrders(1);
    private final TreeMap<Long, List<Integer>> model = new TreeMap<>();

    /** Price ranges in bits: within one page, over several, and as far apart as prices can be. */
    @ParameterizedTest
    @CsvSource({"BUY,3", "BUY,5", "BUY,8", "BUY,12", "BUY,20", "BUY,40", "BUY,62", "BUY,63", "SELL,3", "SELL,5",
        "SELL,8", "SELL,12", "SELL,20", "SELL,40", "SELL,62", "SELL,63"})
    void shouldAgreeWithASortedMap(final Side side, final int bits)
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final String what = side + " " + bits + " -Dlockstep.seed=" + seed;
        final SplittableRandom random = new SplittableRandom(seed);
        final BookSide tested = new BookSide(side, orders.memory);
        for (int i = 0; i < STEPS; i++)
        {
            final long highestTicks = -1L >>> Long.SIZE - bits;
            final long ticks = 0 == random.nextInt(20) ? highestTicks :
                Math.max(1, random.nextLong() >>> Long.SIZE - bits);
            final boolean isGrowing = i / 1_500 % 2 == 0;
            if (model.isEmpty() || random.nextInt(5) < (isGrowing ? 3 : 1))
            {
                final Order order = orders.create(i, 0);
                tested.add(order, ticks);
                model.computeIfAbsent(ticks, (ignore) -> new ArrayList<>()).add(order.ref());
            }
            else
            {
                remove(tested, ticks, random);
            }
            if (i % 50 == 0 || model.size() < 3)
            {
                check(tested, side, what + " step " + i);
            }
        }
        while (!model.isEmpty())
        {
            remove(tested, 1, random);
        }
        check(tested, side, what);
    }

    /** Or what all books take would grow by the most that each of them ever had. */
    @Test
    void shouldLeaveWhatItNoLongerNeedsToOtherSides()
    {
        fillAndEmpty(new BookSide(Side.BUY, orders.memory));
        final long takenBytes = orders.memory.recordBytes();
        fillAndEmpty(new BookSide(Side.SELL, orders.memory));
        assertEquals(takenBytes, orders.memory.recordBytes());
    }

    private void fillAndEmpty(final BookSide side)
    {
        final int count = 100;
        final int[] places = new int[count];
        for (int i = 0; i < count; i++)
        {
            places[i] = orders.create(i, 0).ref();
            side.add(orders.at(places[i]), 1 + i * 1_000L);
        }
        for (int i = 0; i < count; i++)
        {
            side.remove(orders.at(places[i]), 1 + i * 1_000L);
            orders.memory.discard(orders.at(places[i]));
        }
    }

    /** Any of the orders at this price or the next higher one; the first of all when there is none. */
    private void remove(final BookSide tested, final long ticks, final SplittableRandom random)
    {
        final Map.Entry<Long, List<Integer>> found = model.ceilingEntry(ticks);
        final Map.Entry<Long, List<Integer>> level = null == found ? model.firstEntry() : found;
        final int place = level.getValue().remove(random.nextInt(level.getValue().size()));
        tested.remove(orders.at(place), level.getKey());
        orders.memory.discard(orders.at(place));
        if (level.getValue().isEmpty())
        {
            model.remove(level.getKey());
        }
    }

    private void check(final BookSide tested, final Side side, final String what)
    {
        assertEquals(model.isEmpty(), tested.isEmpty(), what);
        final List<Long> rising = new ArrayList<>();
        for (long ticks = tested.lowestTicks(); BookSide.NONE != ticks; ticks = tested.higherTicks(ticks))
        {
            rising.add(ticks);
            assertEquals(model.get(ticks), placesAt(tested, ticks), what);
        }
        assertEquals(List.copyOf(model.keySet()), rising, what);

        final List<Long> byPriority = new ArrayList<>();
        for (long ticks = tested.bestTicks(); BookSide.NONE != ticks; ticks = tested.worseTicks(ticks))
        {
            byPriority.add(ticks);
            assertTrue(tested.isReachedBy(ticks), what);
        }
        assertEquals(List.copyOf((Side.BUY == side ? model.descendingMap() : model).keySet()), byPriority, what);
    }

    private List<Integer> placesAt(final BookSide tested, final long ticks)
    {
        final int level = tested.level(ticks);
        final List<Integer> places = new ArrayList<>();
        long lots = 0;
        for (int place = tested.firstOrder(level); level != place; place = orders.at(place).next())
        {
            places.add(place);
            lots += orders.at(place).leavesLots();
        }
        assertEquals(lots, tested.volumeLots(level));
        return places;
    }
}
