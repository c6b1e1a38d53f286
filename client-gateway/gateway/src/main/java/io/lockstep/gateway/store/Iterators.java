package io.lockstep.gateway.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Transforms iterators lazily. The iterator of a flat-mapped stream would read ahead. */
final class Iterators
{
    private Iterators()
    {
    }

    static <T, R> Iterator<R> map(final Iterator<T> source, final Function<T, R> mapper)
    {
        return flatMap(source, (item) -> List.of(mapper.apply(item)).iterator());
    }

    static <T> Iterator<T> filter(final Iterator<T> source, final Predicate<T> filter)
    {
        return flatMap(source, (item) -> filter.test(item) ? List.of(item).iterator() : Collections.emptyIterator());
    }

    static <T> Iterator<T> inOrder(final List<T> items, final boolean isForwards)
    {
        return isForwards ? items.iterator() :
            IntStream.range(0, items.size()).mapToObj((i) -> items.get(items.size() - 1 - i)).iterator();
    }

    /** Reads no item beyond the limit. */
    static <T> List<T> take(final int limit, final Iterator<T> source)
    {
        final List<T> taken = new ArrayList<>();
        while (taken.size() < limit && source.hasNext())
        {
            taken.add(source.next());
        }
        return taken;
    }

    /** Merges sources that each ascend in rank. */
    static <T> Iterator<T> merge(final List<Iterator<T>> sources, final ToLongFunction<T> rank)
    {
        record Head<T>(long rank, T item, Iterator<T> rest)
        {
        }

        final PriorityQueue<Head<T>> heads = new PriorityQueue<>(Comparator.comparingLong(Head::rank));
        final List<Iterator<T>> unread = new ArrayList<>(sources);
        return new Iterator<>()
        {
            @Override
            public boolean hasNext()
            {
                for (final Iterator<T> source : unread)
                {
                    if (source.hasNext())
                    {
                        final T item = source.next();
                        heads.add(new Head<>(rank.applyAsLong(item), item, source));
                    }
                }
                unread.clear();
                return !heads.isEmpty();
            }

            @Override
            public T next()
            {
                hasNext();
                final Head<T> head = heads.remove();
                unread.add(head.rest());
                return head.item();
            }
        };
    }

    static <T, R> Iterator<R> flatMap(final Iterator<T> source, final Function<T, Iterator<R>> mapper)
    {
        return new Iterator<>()
        {
            private Iterator<R> current = Collections.emptyIterator();

            @Override
            public boolean hasNext()
            {
                while (!current.hasNext() && source.hasNext())
                {
                    current = mapper.apply(source.next());
                }
                return current.hasNext();
            }

            @Override
            public R next()
            {
                if (!hasNext())
                {
                    throw new NoSuchElementException();
                }
                return current.next();
            }
        };
    }
}
