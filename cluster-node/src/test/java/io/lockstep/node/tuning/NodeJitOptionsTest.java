package io.lockstep.node.tuning;

import io.lockstep.settings.NodeJitOptions;
import org.junit.jupiter.api.Test;

import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeJitOptionsTest
{
    /** The JVM silently ignores a command for an unknown method, and applies one to all overloads. */
    @Test
    void shouldNameExactlyOneMethodInEachCommand() throws ClassNotFoundException
    {
        for (final String name : NodeJitOptions.METHODS)
        {
            final String[] parts = name.split("::");
            assertEquals(1, Arrays.stream(Class.forName(parts[0]).getDeclaredMethods())
                .filter((method) -> parts[1].equals(method.getName())).count(), name);
        }
    }
}
