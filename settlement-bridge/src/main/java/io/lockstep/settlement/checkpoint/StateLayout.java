package io.lockstep.settlement.checkpoint;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.stream.Collectors;

/** Describes the classes of a saved state, so that a later build can tell whether it reads that state the same way. */
final class StateLayout
{
    private StateLayout()
    {
    }

    /** Returns one line for each class. */
    static String of(final Collection<Class<?>> types)
    {
        return types.stream().map(StateLayout::describe).sorted().collect(Collectors.joining("\n"));
    }

    /** Returns the name of a class that this build lacks or lays out differently, or null if there is none. */
    static String changedClass(final String layout)
    {
        return layout.lines().filter((line) -> !line.equals(describeNamed(nameIn(line))))
            .map(StateLayout::nameIn).findFirst().orElse(null);
    }

    private static String nameIn(final String line)
    {
        return line.split(" ", 2)[0];
    }

    private static String describeNamed(final String name)
    {
        try
        {
            return describe(Class.forName(name, false, StateLayout.class.getClassLoader()));
        }
        catch (final ClassNotFoundException ex)
        {
            return "";
        }
    }

    /** An enum's constants count with their order, because arrays are indexed by it. */
    private static String describe(final Class<?> type)
    {
        final Object members;
        if (!StateFormat.isOpen(type))
        {
            members = "[]";
        }
        else if (type.isEnum())
        {
            members = Arrays.stream(type.getEnumConstants()).map((constant) -> ((Enum<?>)constant).name()).toList();
        }
        else if (type.isRecord())
        {
            members = Arrays.stream(type.getRecordComponents())
                .map((it) -> it.getGenericType().getTypeName() + " " + it.getName()).toList();
        }
        else
        {
            members = StateFormat.fields(type).stream().map(StateLayout::describe).toList();
        }
        return type.getName() + " " + members;
    }

    private static String describe(final Field field)
    {
        return field.getGenericType().getTypeName() + " " + field.getName();
    }
}
