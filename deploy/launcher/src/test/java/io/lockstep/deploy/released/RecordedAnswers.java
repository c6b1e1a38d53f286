package io.lockstep.deploy.released;

import io.lockstep.json.Json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Compares answers with those that a release gave. An answer may have more fields today, never other values. */
final class RecordedAnswers
{
    private final Map<String, Object> recorded;
    private final Set<String> unasked;
    private final List<String> differences = new ArrayList<>();

    RecordedAnswers(final Object recordedByName)
    {
        recorded = Json.asObject(recordedByName);
        unasked = new TreeSet<>(recorded.keySet());
    }

    void compare(final String name, final Object answer)
    {
        if (unasked.remove(name))
        {
            compare(name, recorded.get(name), answer);
        }
        else
        {
            differences.add(name + ": was not recorded, or is asked twice");
        }
    }

    private void compare(final String path, final Object expected, final Object found)
    {
        if (expected instanceof Map<?, ?> fields && found instanceof Map<?, ?> foundFields)
        {
            fields.forEach((name, value) -> compare(path + ' ' + name, value, foundFields.get(name)));
        }
        else if (expected instanceof List<?> items && found instanceof List<?> foundItems &&
            items.size() == foundItems.size())
        {
            for (int i = 0; i < items.size(); i++)
            {
                compare(path + " [" + i + ']', items.get(i), foundItems.get(i));
            }
        }
        else if (!Objects.equals(expected, found))
        {
            differences.add(path + ": was " + expected + ", is " + found);
        }
    }

    /** Fails unless every recorded answer was asked for, and the corrections are exactly the differences. */
    void assertEqualBut(final List<String> corrections)
    {
        assertEquals(String.join("\n", corrections), String.join("\n", differences));
        assertEquals(Set.of(), unasked, "not asked");
    }
}
