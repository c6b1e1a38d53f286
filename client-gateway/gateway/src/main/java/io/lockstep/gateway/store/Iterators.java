package io.lockstep.gateway.store;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;
import java.util.function.Predicate;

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
