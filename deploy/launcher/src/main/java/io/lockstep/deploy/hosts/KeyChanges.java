package io.lockstep.deploy.hosts;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Describes the differences between two descriptions, or two settings files. It is safe to print values, because both
 * kinds of file keep their secrets elsewhere.
 */
final class KeyChanges
{
    private KeyChanges()
    {
    }

    /** One line for each key that differs, with its old and its new value. */
    static List<String> between(final Map<String, String> before, final Map<String, String> after)
    {
        return Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().sorted()
            .filter((key) -> !Objects.equals(before.get(key), after.get(key)))
            .map((key) -> key + ": " + shown(before.get(key)) + " -> " + shown(after.get(key))).toList();
    }

    private static String shown(final String value)
    {
        if (null == value)
        {
            return "(none)";
        }
        // A URL is the one kind of value that can hold a password.
        return value.isEmpty() ? "(empty)" : value.replaceAll("://[^/\\s]*@", "://***@");
    }
}
