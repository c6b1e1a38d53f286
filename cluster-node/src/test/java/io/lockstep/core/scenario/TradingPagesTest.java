package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs every example of docs/trading verbatim: each fenced block is a scenario table with its own market. */
class TradingPagesTest
{
    private static final Path PAGES = Path.of(System.getProperty("basedir", "")).resolve("../docs/trading");

    @Test
    void shouldDoWhatThePagesShow() throws IOException
    {
        final List<Path> pages;
        try (Stream<Path> files = Files.list(PAGES))
        {
            pages = files.sorted().toList();
        }
        assertAll(pages.stream().map((page) -> () -> runExamples(page)));
    }

    private static void runExamples(final Path page) throws IOException
    {
        final String[] parts = Files.readString(page).split("(?m)^```.*\\R?", -1);
        assertTrue(parts.length > 1, page + " has an example");
        assertEquals(1, parts.length % 2, page + " closes each of its blocks");
        for (int i = 1; i < parts.length; i += 2)
        {
            final String table = parts[i];
            assertAll(
                page.getFileName() + ", example " + (i + 1) / 2,
                () -> market(page).run(Scenario.FUNDS).run(table));
        }
    }

    private static Scenario market(final Path page)
    {
        return page.endsWith("guards.md") ? Scenario.of(Scenario.coarse()) : Scenario.simple();
    }
}
