package io.lockstep.gateway.model.history;

import java.util.function.IntFunction;
import java.util.function.ToIntFunction;

/** How a {@link BoundedHistory} keeps its entries in an array: as references, or as slots of a {@link RecordSlab}. */
public interface RingLayout<T>
{
    Object newArray(int capacity);

    T get(Object array, int index);

    /** @param entry null releases the element. */
    void set(Object array, int index, T entry);

    @SuppressWarnings("unchecked")
    static <T> RingLayout<T> ofReferences()
    {
        return (RingLayout<T>)References.INSTANCE;
    }

    record Slots<T>(IntFunction<T> entryAt, ToIntFunction<T> slotOf) implements RingLayout<T>
    {
        @Override
        public Object newArray(final int capacity)
        {
            return new int[capacity];
        }

        @Override
        public T get(final Object array, final int index)
        {
            return entryAt.apply(((int[])array)[index]);
        }

        @Override
        public void set(final Object array, final int index, final T entry)
        {
            if (null != entry)
            {
                ((int[])array)[index] = slotOf.applyAsInt(entry);
            }
        }
    }

    enum References implements RingLayout<Object>
    {
        INSTANCE;

        @Override
        public Object newArray(final int capacity)
        {
            return new Object[capacity];
        }

        @Override
        public Object get(final Object array, final int index)
        {
            return ((Object[])array)[index];
        }

        @Override
        public void set(final Object array, final int index, final Object entry)
        {
            ((Object[])array)[index] = entry;
        }
    }
}
