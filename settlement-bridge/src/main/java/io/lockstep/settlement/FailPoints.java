package io.lockstep.settlement;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Fault injection for crash tests. With {@code -Dlockstep.bridge.die.at=POINT/COUNT} the process halts, as if by
 * SIGKILL, on the COUNT-th hit of the fail point POINT.
 */
final class FailPoints
{
    private static final String PROPERTY = "lockstep.bridge.die.at";
    private static final int EXIT_KILLED = 137;

    private FailPoints()
    {
    }

    static <E extends Enum<E>> Consumer<E> fromProperty()
    {
        final String wanted = System.getProperty(PROPERTY);
        if (null == wanted)
        {
            return (point) ->
            {
            };
        }
        final String[] parts = wanted.split("/");
        final AtomicInteger left = new AtomicInteger(Integer.parseInt(parts[1]));
        return (point) ->
        {
            if (point.name().equals(parts[0].toUpperCase(Locale.ROOT)) && 0 == left.decrementAndGet())
            {
                Runtime.getRuntime().halt(EXIT_KILLED);
            }
        };
    }
}
