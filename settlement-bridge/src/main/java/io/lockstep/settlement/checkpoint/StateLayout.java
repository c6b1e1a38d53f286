package io.lockstep.settlement.checkpoint;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.settlement.cql.Table;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the classes of a saved state, so that a later build can tell whether it reads that state the same way. */
final class StateLayout
{
    /**
     * The models store these classes as numbers: a row's cells by position, and an order's enums by ordinal. So their
     * layout matters too.
     */
    private static final List<Class<?>> PACKED = List.of(Table.class, Side.class, OrderType.class, TimeInForce.class,
        SelfTradePrevention.class, OrderStatus.class, CloseReason.class);

    private StateLayout()
    {
    }

    /** Returns one line for each class. */
    static String of(final Collection<Class<?>> types)
    {
        return Stream.concat(types.stream(), PACKED.stream()).map(StateLayout::describe).distinct().sorted()
            .collect(Collectors.joining("\n"));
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
        else if (Table.class == type)
        {
            members = Arrays.stream(Table.values()).map((table) -> table.name() + table.columns()).toList();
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
        // A hash table is saved slot by slot, so it depends on the library's hash function too.
        final boolean isOfAgrona = type.getName().startsWith("org.agrona.");
        return type.getName() + " " + members + (isOfAgrona ? " " + type.getPackage().getImplementationVersion() : "");
    }

    private static String describe(final Field field)
    {
        return field.getGenericType().getTypeName() + " " + field.getName();
    }
}
