package io.lockstep.settlement.checkpoint;

import io.lockstep.settlement.checkpoint.StateFormat.Tag;
import org.agrona.UnsafeApi;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads what a {@link StateWriter} wrote into a newly constructed model. The objects in its final fields are filled in
 * place, so the lambdas that refer to them stay valid. Read only authenticated bytes. Single-threaded.
 */
final class StateReader
{
    private static final Tag[] TAGS = Tag.values();
    private static final Set<Class<?>> MUTABLE = Set.of(ArrayList.class, ArrayDeque.class, HashSet.class,
        LinkedHashSet.class, TreeSet.class, HashMap.class, LinkedHashMap.class, TreeMap.class);

    private final List<Object> objects = new ArrayList<>();
    private final List<Class<?>> types = new ArrayList<>();
    private final DataInputStream in;

    StateReader(final DataInputStream in)
    {
        this.in = in;
    }

    /** Fills the model, which must be of the class that was written. */
    void readInto(final Object model) throws IOException, ReflectiveOperationException
    {
        if (model != read(model, true))
        {
            throw new IOException("it does not hold a " + model.getClass().getSimpleName());
        }
    }

    /**
     * @param present what the constructor has put in this place, or null.
     * @param isFinal whether the place is a final field, whose object is reused.
     */
    private Object read(final Object present, final boolean isFinal) throws IOException, ReflectiveOperationException
    {
        final Tag tag = TAGS[in.readUnsignedByte()];
        final Object reused = isFinal ? present : null;
        return switch (tag)
        {
            case NULL -> null;
            case UNSAVED -> unsaved(present, isFinal);
            case SHARED -> objects.get(in.readInt());
            case CONSTANT -> readConstant(readType());
            case BOOLEAN -> in.readBoolean();
            case BYTE -> in.readByte();
            case SHORT -> in.readShort();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> in.readFloat();
            case STRING -> in.readUTF();
            case BIG_INTEGER -> new BigInteger(in.readUTF());
            case DATE -> LocalDate.ofEpochDay(in.readLong());
            case BYTES -> register(in.readNBytes(in.readInt()));
            case ARRAY -> readArray(readType());
            case COLLECTION -> readCollection(readType(), reused);
            case MAP -> readMap(readType(), reused);
            case RECORD -> readRecord(readType());
            case OBJECT -> readObject(readType(), reused);
        };
    }

    private static Object unsaved(final Object present, final boolean isFinal) throws IOException
    {
        if (isFinal && null == present)
        {
            throw new IOException("a final field holds code that no constructor supplies");
        }
        return present;
    }

    private Class<?> readType() throws IOException, ClassNotFoundException
    {
        final int id = in.readUnsignedShort();
        if (id == types.size())
        {
            types.add(Class.forName(in.readUTF(), false, StateReader.class.getClassLoader()));
        }
        return types.get(id);
    }

    private <T> T register(final T object)
    {
        objects.add(object);
        return object;
    }

    private Object readConstant(final Class<?> owner) throws IOException, ReflectiveOperationException
    {
        final Field field = owner.getDeclaredField(in.readUTF());
        field.setAccessible(true);
        return field.get(null);
    }

    private Object readArray(final Class<?> type) throws IOException, ReflectiveOperationException
    {
        final Object array = register(Array.newInstance(type.getComponentType(), in.readInt()));
        for (int i = 0; i < Array.getLength(array); i++)
        {
            Array.set(array, i, read(null, false));
        }
        return array;
    }

    /** An immutable collection comes back as a mutable one with the same order. */
    @SuppressWarnings("unchecked")
    private Object readCollection(final Class<?> type, final Object reused)
        throws IOException, ReflectiveOperationException
    {
        final Collection<Object> elements = register((Collection<Object>)container(
            type, reused, Set.class.isAssignableFrom(type) ? LinkedHashSet.class : ArrayList.class));
        elements.clear();
        for (int left = in.readInt(); left > 0; left--)
        {
            elements.add(read(null, false));
        }
        return elements;
    }

    @SuppressWarnings("unchecked")
    private Object readMap(final Class<?> type, final Object reused) throws IOException, ReflectiveOperationException
    {
        final Map<Object, Object> map = register((Map<Object, Object>)container(
            type, reused, SortedMap.class.isAssignableFrom(type) ? TreeMap.class : LinkedHashMap.class));
        map.clear();
        for (int left = in.readInt(); left > 0; left--)
        {
            map.put(read(null, false), read(null, false));
        }
        return map;
    }

    private static Object container(final Class<?> type, final Object reused, final Class<?> substitute)
        throws ReflectiveOperationException
    {
        if (type.isInstance(reused) &&
            (MUTABLE.contains(type) || reused instanceof EnumMap || reused instanceof EnumSet))
        {
            return reused;
        }
        return (MUTABLE.contains(type) ? type : substitute).getConstructor().newInstance();
    }

    private Object readRecord(final Class<?> type) throws IOException, ReflectiveOperationException
    {
        final int id = objects.size();
        objects.add(null);
        final Class<?>[] parameters =
            Arrays.stream(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new);
        final Object[] values = new Object[parameters.length];
        for (int i = 0; i < values.length; i++)
        {
            values[i] = read(null, false);
        }
        final Constructor<?> constructor = type.getDeclaredConstructor(parameters);
        constructor.setAccessible(true);
        objects.set(id, constructor.newInstance(values));
        return objects.get(id);
    }

    private Object readObject(final Class<?> type, final Object reused) throws IOException, ReflectiveOperationException
    {
        final Object object = register(type.isInstance(reused) ? reused : UnsafeApi.allocateInstance(type));
        for (final Field field : StateFormat.fields(type))
        {
            final Object present = field.get(object);
            final Object value = read(present, Modifier.isFinal(field.getModifiers()));
            if (value != present)
            {
                field.set(object, value);
            }
        }
        return object;
    }
}
