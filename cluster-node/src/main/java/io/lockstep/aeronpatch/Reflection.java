package io.lockstep.aeronpatch;

import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** Opens private members of Aeron's classes. */
final class Reflection
{
    private Reflection()
    {
    }

    static Field field(final Class<?> type, final String name) throws NoSuchFieldException
    {
        final Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    static Method method(final Class<?> type, final String name, final Class<?>... parameters)
        throws NoSuchMethodException
    {
        final Method method = type.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    static Object read(final Object owner, final String name) throws ReflectiveOperationException
    {
        return field(owner.getClass(), name).get(owner);
    }

    static IllegalStateException unreachable(final ReflectiveOperationException ex)
    {
        return new IllegalStateException("cannot reach into Aeron: " + ex, ex);
    }
}
