package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.RequestId;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;

/**
 * Fuzzes a workload's commands by putting arbitrary values into any number of their fields. Fields are found by
 * reflection, so none is missed.
 */
final class Poison
{
    private final Chance chance;
    private final Mutations mutations;

    Poison(final Chance chance)
    {
        this.chance = chance;
        this.mutations = new Mutations(chance);
    }

    /** A copy with some, many or all fields changed. */
    Command of(final Command command)
    {
        final int percent = chance.of(0, 5, 15, 40, 100);
        try
        {
            return new Command(command.timestampNs(), command.kind(), poisoned(command.content(), percent));
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(command.kind().name(), ex);
        }
    }

    private Object poisoned(final Object content, final int percent) throws ReflectiveOperationException
    {
        if (null == content || content instanceof String || content instanceof Code16)
        {
            return content;
        }
        if (content instanceof Long value)
        {
            return value(long.class, value, percent);
        }
        return content.getClass().isRecord() ? ofRecord(content, percent) : ofFields(content, percent);
    }

    private Object ofRecord(final Object content, final int percent) throws ReflectiveOperationException
    {
        final RecordComponent[] components = content.getClass().getRecordComponents();
        final Object[] values = new Object[components.length];
        final Class<?>[] types = new Class<?>[components.length];
        for (int i = 0; i < components.length; i++)
        {
            types[i] = components[i].getType();
            values[i] = value(types[i], components[i].getAccessor().invoke(content), percent);
        }
        final Constructor<?> constructor = content.getClass().getDeclaredConstructor(types);
        return constructor.newInstance(values);
    }

    private Object ofFields(final Object content, final int percent) throws ReflectiveOperationException
    {
        final Object copy = content.getClass().getDeclaredConstructor().newInstance();
        for (final Field field : content.getClass().getFields())
        {
            if (field.getType() == RequestId.class)
            {
                if (null == field.get(content))
                {
                    continue;
                }
                if (null == field.get(copy))
                {
                    field.set(copy, new RequestId());
                }
                final RequestId id = (RequestId)field.get(copy);
                id.set((RequestId)field.get(content));
                if (chance.percent(percent))
                {
                    mutations.spoil(id);
                }
            }
            else if (field.getType() == int[].class)
            {
                final int[] from = (int[])field.get(content);
                final int[] numbers = (int[])field.get(copy);
                for (int i = 0; i < from.length; i++)
                {
                    numbers[i] = (Integer)value(int.class, from[i], percent);
                }
            }
            else if (field.getType().isArray())
            {
                final Object from = field.get(content);
                for (int i = 0; i < Array.getLength(from); i++)
                {
                    copyInto(Array.get(field.get(copy), i), poisoned(Array.get(from, i), percent));
                }
            }
            else if (Modifier.isFinal(field.getModifiers()))
            {
                copyInto(field.get(copy), poisoned(field.get(content), percent));
            }
            else
            {
                field.set(copy, value(field.getType(), field.get(content), percent));
            }
        }
        if (copy instanceof ReplaceOrder replace)
        {
            // One field each on the wire.
            replace.replacement.accountId = replace.target.accountId;
            replace.replacement.instrumentId = replace.target.instrumentId;
        }
        if (copy instanceof PlaceOrderList list)
        {
            for (final PlaceOrder order : list.orders)
            {
                order.accountId = list.accountId;
                order.instrumentId = list.instrumentId;
                order.requestTimeNs = list.orders[0].requestTimeNs;
                order.selfTradePrevention = list.orders[0].selfTradePrevention;
            }
        }
        return copy;
    }

    private static void copyInto(final Object to, final Object from) throws ReflectiveOperationException
    {
        for (final Field field : from.getClass().getFields())
        {
            if (field.getType() == RequestId.class && Modifier.isFinal(field.getModifiers()))
            {
                ((RequestId)field.get(to)).set((RequestId)field.get(from));
            }
            else
            {
                field.set(to, field.get(from));
            }
        }
    }

    private Object value(final Class<?> type, final Object before, final int percent)
    {
        if (!chance.percent(percent))
        {
            return before;
        }
        if (type == long.class)
        {
            return chance.oneIn(2) ? mutations.number((Long)before) : chance.edge();
        }
        if (type == int.class)
        {
            return chance.oneIn(2) ? chance.below(9) : chance.intEdge();
        }
        if (type == boolean.class)
        {
            return chance.oneIn(2);
        }
        if (type.isEnum())
        {
            return chance.orNull(type.getEnumConstants());
        }
        return type == Code16.class ? chance.of(
            before, new Code16(chance.edge(), chance.edge()), new Code16(0, 0), Code16.of("PAIR1")) : before;
    }
}
