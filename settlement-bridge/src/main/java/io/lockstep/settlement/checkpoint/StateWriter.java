package io.lockstep.settlement.checkpoint;

import io.lockstep.client.event.EventView;
import io.lockstep.settlement.checkpoint.StateFormat.Tag;

import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** Writes an object graph in the {@link StateFormat}. Single-threaded. */
final class StateWriter
{
    private final Map<Object, Integer> ids = new IdentityHashMap<>();
    private final Map<Object, Field> constants = new IdentityHashMap<>();
    private final Set<Class<?>> searched = new HashSet<>();
    private final Map<Class<?>, Integer> typeIds = new HashMap<>();
    private final DataOutputStream out;

    StateWriter(final DataOutputStream out)
    {
        this.out = out;
    }

    /** @throws IllegalArgumentException if the graph has an object of a kind that cannot be saved. */
    void write(final Object value) throws IOException, ReflectiveOperationException
    {
        if (null == value)
        {
            tag(Tag.NULL);
        }
        else if (isUnsaved(value))
        {
            tag(Tag.UNSAVED);
        }
        else if (value instanceof Enum<?> constant)
        {
            writeConstant(constant.getDeclaringClass(), constant.name());
        }
        else if (!writeScalar(value))
        {
            final Field constant = constantOf(value);
            if (null != constant)
            {
                writeConstant(constant.getDeclaringClass(), constant.getName());
                return;
            }
            final Integer id = ids.putIfAbsent(value, ids.size());
            if (null == id)
            {
                writeComposite(value);
            }
            else
            {
                tag(Tag.SHARED).writeInt(id);
            }
        }
    }

    /** Describes the classes that were written. */
    String layout()
    {
        return StateLayout.of(typeIds.keySet());
    }

    /** Lambdas, flyweights and scratch buffers hold no state between two events. */
    private static boolean isUnsaved(final Object value)
    {
        final Class<?> type = value.getClass();
        return type.isSynthetic() || value instanceof EventView || value instanceof ByteBuffer ||
            type.getName().startsWith("io.lockstep.sbe.") && type.getName().endsWith("Decoder");
    }

    private boolean writeScalar(final Object value) throws IOException
    {
        if (value instanceof Long number)
        {
            tag(Tag.LONG).writeLong(number);
        }
        else if (value instanceof Integer number)
        {
            tag(Tag.INT).writeInt(number);
        }
        else if (value instanceof Short number)
        {
            tag(Tag.SHORT).writeShort(number);
        }
        else if (value instanceof Byte number)
        {
            tag(Tag.BYTE).writeByte(number);
        }
        else if (value instanceof Float number)
        {
            tag(Tag.FLOAT).writeFloat(number);
        }
        else if (value instanceof Boolean truth)
        {
            tag(Tag.BOOLEAN).writeBoolean(truth);
        }
        else if (value instanceof String text)
        {
            tag(Tag.STRING).writeUTF(text);
        }
        else if (value instanceof BigInteger number)
        {
            tag(Tag.BIG_INTEGER).writeUTF(number.toString());
        }
        else if (value instanceof LocalDate day)
        {
            tag(Tag.DATE).writeLong(day.toEpochDay());
        }
        else
        {
            return false;
        }
        return true;
    }

    /** Returns the static final field that holds this object, in its class or in the class around that; or null. */
    private Field constantOf(final Object value) throws ReflectiveOperationException
    {
        final Class<?> type = value.getClass();
        if (StateFormat.isOpen(type) && searched.add(type))
        {
            for (final Class<?> owner : List.of(type, type.getNestHost()))
            {
                for (final Field field : StateFormat.declared(owner))
                {
                    if (Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
                    {
                        constants.put(field.get(null), field);
                    }
                }
            }
        }
        return constants.get(value);
    }

    private void writeConstant(final Class<?> owner, final String name) throws IOException
    {
        begin(Tag.CONSTANT, owner).writeUTF(name);
    }

    private void writeComposite(final Object value) throws IOException, ReflectiveOperationException
    {
        final Class<?> type = value.getClass();
        if (value instanceof byte[] bytes)
        {
            tag(Tag.BYTES).writeInt(bytes.length);
            out.write(bytes);
        }
        else if (type.isArray())
        {
            begin(Tag.ARRAY, type).writeInt(Array.getLength(value));
            for (int i = 0; i < Array.getLength(value); i++)
            {
                write(Array.get(value, i));
            }
        }
        else if (StateFormat.isOpen(type))
        {
            writeFields(value);
        }
        else if (value instanceof Map<?, ?> map &&
            !(map instanceof SortedMap<?, ?> sorted && null != sorted.comparator()))
        {
            begin(Tag.MAP, type).writeInt(map.size());
            for (final Map.Entry<?, ?> entry : map.entrySet())
            {
                write(entry.getKey());
                write(entry.getValue());
            }
        }
        else if (value instanceof Collection<?> elements &&
            !(elements instanceof SortedSet<?> sorted && null != sorted.comparator()))
        {
            begin(Tag.COLLECTION, type).writeInt(elements.size());
            for (final Object element : elements)
            {
                write(element);
            }
        }
        else
        {
            throw new IllegalArgumentException("a checkpoint cannot hold a " + type.getName());
        }
    }

    private void writeFields(final Object value) throws IOException, ReflectiveOperationException
    {
        final Class<?> type = value.getClass();
        if (type.isRecord())
        {
            begin(Tag.RECORD, type);
            for (final RecordComponent component : type.getRecordComponents())
            {
                final Field field = type.getDeclaredField(component.getName());
                field.setAccessible(true);
                write(field.get(value));
            }
        }
        else
        {
            begin(Tag.OBJECT, type);
            for (final Field field : StateFormat.fields(type))
            {
                write(field.get(value));
            }
        }
    }

    private DataOutputStream tag(final Tag tag) throws IOException
    {
        out.writeByte(tag.ordinal());
        return out;
    }

    /** Writes the tag and the type's number. The first use of a type also has its name. */
    private DataOutputStream begin(final Tag tag, final Class<?> type) throws IOException
    {
        final boolean isNew = null == typeIds.putIfAbsent(type, typeIds.size());
        tag(tag).writeShort(typeIds.get(type));
        if (isNew)
        {
            out.writeUTF(type.getName());
        }
        return out;
    }
}
