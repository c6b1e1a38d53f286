package io.lockstep.benchmarks.replay;

import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * The {@code name=value} lines of an {@code expected.txt}.
 */
final class ExpectedValues
{
    static final String FILE_NAME = "expected.txt";

    private final Path file;
    private final Map<String, String> values = new LinkedHashMap<>();

    /**
     * Reads the file.
     *
     * @throws BadInputException if it is not UTF-8 text, or repeats a name.
     */
    ExpectedValues(final Path file) throws IOException
    {
        this.file = file;
        final List<String> lines = readLines(file);
        for (int i = 0; i < lines.size(); i++)
        {
            final String line = lines.get(i);
            final int equals = line.indexOf('=');
            if (equals > 0 && '#' != line.charAt(0) &&
                null != values.put(line.substring(0, equals), line.substring(equals + 1)))
            {
                throw BadInputException.of(
                    file, "line " + (i + 1), line.substring(0, equals), "must be given once", line);
            }
        }
    }

    static List<String> readLines(final Path file) throws IOException
    {
        try
        {
            return Files.readAllLines(file, StandardCharsets.UTF_8);
        }
        catch (final MalformedInputException ex)
        {
            throw BadInputException.of(file, "must be text in UTF-8");
        }
    }

    /** Compares {@code count} lines with a text file's, and returns the first difference, or null. */
    static String firstDifferentLine(final Path file, final int count, final IntFunction<String> lines)
        throws IOException
    {
        final List<String> expected = readLines(file);
        for (int i = 0; i < Math.max(count, expected.size()); i++)
        {
            final String expectedLine = i < expected.size() ? expected.get(i) : "nothing";
            final String line = i < count ? lines.apply(i) : "nothing";
            if (!line.equals(expectedLine))
            {
                return file + ": line " + (i + 1) + ": expected " + expectedLine + ", is " + line;
            }
        }
        return null;
    }

    String get(final String name)
    {
        return values.get(name);
    }

    /** Returns the names that have both an actual and an expected value. */
    List<String> commonNames(final Map<String, String> results)
    {
        return results.keySet().stream().filter(values::containsKey).toList();
    }

    /** Returns a description of the first result that differs from its expected value, or null. */
    String firstDifference(final Map<String, String> results)
    {
        for (final String name : values.keySet())
        {
            if (name.startsWith("digest.") && !results.containsKey(name))
            {
                return file + ": " + name + ": is not known here, so it cannot be equal";
            }
        }
        for (final String name : commonNames(results))
        {
            final String expected = values.get(name);
            if (!isSame(expected, results.get(name)))
            {
                return file + ": " + name + ": expected " + expected + ", is " + results.get(name);
            }
        }
        return null;
    }

    /** Compares two values. Maps are compared ignoring their order and their zero entries. */
    private static boolean isSame(final String expected, final String actual)
    {
        return expected.equals(actual) ||
            expected.startsWith("{") && actual.startsWith("{") && entries(expected).equals(entries(actual));
    }

    private static TreeSet<String> entries(final String map)
    {
        final TreeSet<String> entries = new TreeSet<>(Arrays.asList(map.replaceAll("[{} ]", "").split(",")));
        entries.removeIf((entry) -> entry.isEmpty() || entry.endsWith("=0"));
        return entries;
    }
}
