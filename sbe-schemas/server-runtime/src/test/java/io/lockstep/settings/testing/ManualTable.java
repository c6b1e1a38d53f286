package io.lockstep.settings.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks or rewrites a generated table of the manual, which stands between two comments of its page. */
public final class ManualTable
{
    private static final String END = "<!-- end of the table -->";
    private static final String WRITE = "manual.tables";

    private ManualTable()
    {
    }

    /**
     * @param page of the manual, seen from the root of the project.
     * @return the page, found from the folder of any module.
     */
    public static Path find(final Path page)
    {
        Path folder = Path.of("").toAbsolutePath();
        while (null != folder && !Files.exists(folder.resolve(page)))
        {
            folder = folder.getParent();
        }
        if (null == folder)
        {
            throw new AssertionError("there is no " + page + " above " + Path.of("").toAbsolutePath());
        }
        return folder.resolve(page);
    }

    /**
     * Fail unless a page has this table. With {@code -Dmanual.tables=write} the page is rewritten instead.
     *
     * @param page  of the manual, seen from the root of the project.
     * @param name  of the table, as the comment before it has it.
     * @param table that the code gives.
     * @throws IOException when the page cannot be read or written.
     */
    public static void assertShows(final Path page, final String name, final String table) throws IOException
    {
        final Path file = find(page);
        final String text = Files.readString(file);
        final String begin = "<!-- " + name + ", written by the tests -->\n";
        final int start = text.indexOf(begin) + begin.length();
        final int end = text.indexOf(END, start);
        if (start < begin.length() || end < 0)
        {
            throw new AssertionError(file + " lacks the lines " + begin.strip() + " and " + END);
        }
        assertHolds(file, text.substring(0, start) + table + text.substring(end));
    }

    /** As {@link #assertShows(Path, String, String)}, for a table of these columns and {@link #row rows}. */
    public static void assertShows(
        final Path page, final String name, final List<String> columns, final Stream<String> rows) throws IOException
    {
        assertShows(page, name,
            row(columns.toArray()) + "|---".repeat(columns.size()) + "|\n" + rows.collect(Collectors.joining()));
    }

    /** One line of a table. */
    public static String row(final Object... cells)
    {
        return Stream.of(cells).map(String::valueOf).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /**
     * Fail unless a file holds this text. With {@code -Dmanual.tables=write} it is written instead.
     *
     * @param file that is made from something else.
     * @param text that it must hold.
     * @throws IOException when the file cannot be read or written.
     */
    public static void assertHolds(final Path file, final String text) throws IOException
    {
        if ("write".equals(System.getProperty(WRITE)))
        {
            Files.writeString(file, text);
        }
        else if (!Files.exists(file) || !Files.readString(file).equals(text))
        {
            throw new AssertionError(
                file + " is not up to date. Run this test again with -D" + WRITE + "=write to write it.");
        }
    }
}
