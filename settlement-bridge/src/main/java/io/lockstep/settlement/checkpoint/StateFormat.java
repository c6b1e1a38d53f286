package io.lockstep.settlement.checkpoint;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What {@link StateWriter} and {@link StateReader} agree on. They copy an object graph field by field, so no field of a
 * model can be forgotten. That ties a checkpoint to the {@link StateLayout} of the build that wrote it.
 */
final class StateFormat
{
    /** Raise this when a release changes what a saved field means, but neither its name nor its type. */
    static final long VERSION = 1;

    /** The first byte of each value. */
    enum Tag
    {
        NULL,
        /** Code or scratch space: the field keeps what its constructor gave it. */
        UNSAVED,
        /** An object that was written before. */
        SHARED,
        /** An enum constant or another static final field, whose identity may matter. */
        CONSTANT,
        BOOLEAN,
        BYTE,
        SHORT,
        INT,
        LONG,
        FLOAT,
        STRING,
        BIG_INTEGER,
        DATE,
        BYTES,
        ARRAY,
        COLLECTION,
        MAP,
        RECORD,
        OBJECT
    }

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>()
    {
        @Override
        protected List<Field> computeValue(final Class<?> type)
        {
            final List<Field> fields = new ArrayList<>();
            for (Class<?> owner = type; isOpen(owner); owner = owner.getSuperclass())
            {
                declared(owner).stream()
                    .filter((field) -> 0 == (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)))
                    .forEach(fields::add);
            }
            return fields;
        }
    };

    private StateFormat()
    {
    }

    /** Whether a class is copied through its fields. The JDK does not open its own. */
    static boolean isOpen(final Class<?> type)
    {
        return type.getName().startsWith("io.lockstep.") || type.getName().startsWith("org.agrona.collections.");
    }

    /** The instance fields that are saved: all but the transient ones. */
    static List<Field> fields(final Class<?> type)
    {
        return FIELDS.get(type);
    }

    /** Sorted by name, because reflection promises no order. */
    static List<Field> declared(final Class<?> type)
    {
        final List<Field> fields = new ArrayList<>(List.of(type.getDeclaredFields()));
        fields.sort(Comparator.comparing(Field::getName));
        fields.forEach((field) -> field.setAccessible(true));
        return fields;
    }
}
