package io.lockstep.aeronpatch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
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

    /** For a field that is read on each duty cycle. The JIT compiles a constant handle into a plain load. */
    static VarHandle handle(final String className, final String name)
    {
        try
        {
            final Class<?> type = Class.forName(className);
            return MethodHandles.privateLookupIn(type, MethodHandles.lookup()).unreflectVarHandle(field(type, name));
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unreachable(ex);
        }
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
