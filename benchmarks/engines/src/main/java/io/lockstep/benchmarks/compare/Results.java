package io.lockstep.benchmarks.compare;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All measured values, one per row of a CSV file, so that a long comparison can be run in parts and reported as a
 * whole. Single-threaded.
 */
final class Results
{
    private static final String HEADING = "java,part,stream,engine,round,name,value";
    private static final int COLUMNS = 7;

    private final Path file;
    private final List<Row> rows = new ArrayList<>();

    /**
     * One measured value.
     *
     * @param java feature release, such as 25.
     * @param round from 1; 0 for a value that is measured once.
     * @param value must not contain a comma.
     */
    record Row(int java, String part, String stream, String engine, int round, String name, String value)
    {
        private static Row parse(final String line)
        {
            final String[] columns = line.split(",", COLUMNS);
            return new Row(Integer.parseInt(columns[0]), columns[1], columns[2], columns[3],
                Integer.parseInt(columns[4]), columns[5], columns[6]);
        }

        @Override
        public String toString()
        {
            return String.join(",", Integer.toString(java), part, stream, engine, Integer.toString(round), name,
                value.replace(',', ';'));
        }
    }

    /** Loads the file, if it exists. */
    Results(final Path file) throws IOException
    {
        this.file = file;
        if (Files.exists(file))
        {
            Files.readAllLines(file, StandardCharsets.UTF_8).stream().skip(1).map(Row::parse).forEach(rows::add);
        }
    }

    /**
     * Replaces the earlier rows of the same Java, part and stream, and rewrites the file.
     *
     * @param measured at least one row, all with the same Java, part and stream.
     */
    void replace(final List<Row> measured) throws IOException
    {
        final Row first = measured.get(0);
        rows.removeIf((row) ->
            row.java == first.java && row.part.equals(first.part) && row.stream.equals(first.stream));
        rows.addAll(measured);
        Files.createDirectories(file.toAbsolutePath().getParent());
        write(file);
    }

    void write(final Path copy) throws IOException
    {
        Files.write(copy, Stream.concat(Stream.of(HEADING), rows.stream().map(Row::toString)).toList(),
            StandardCharsets.UTF_8);
    }

    List<Integer> javas()
    {
        return rows.stream().map(Row::java).distinct().sorted().toList();
    }

    /**
     * Returns the streams measured in a part, sorted by length and then name, which orders numeric suffixes by value.
     */
    List<String> streams(final int java, final String part)
    {
        return rows.stream().filter((row) -> row.java == java && row.part.equals(part)).map(Row::stream).distinct()
            .sorted(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder())).toList();
    }

    /** Returns one value per round, or none. An empty engine name selects values that belong to no engine. */
    List<String> values(
        final int java, final String part, final String stream, final String engine, final String name)
    {
        return rows.stream().filter((row) -> row.java == java && row.part.equals(part) && row.stream.equals(stream) &&
            row.engine.equals(engine) && row.name.equals(name)).map(Row::value).toList();
    }

    static void add(
        final List<Row> rows,
        final int java,
        final String part,
        final String stream,
        final String engine,
        final int round,
        final Map<String, String> values)
    {
        values.forEach((name, value) -> rows.add(new Row(java, part, stream, engine, round, name, value)));
    }
}
