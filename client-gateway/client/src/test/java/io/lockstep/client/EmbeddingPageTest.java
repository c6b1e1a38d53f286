package io.lockstep.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The Java code in java-client.md and feed.md is that of the example project, which is built and run. */
class EmbeddingPageTest
{
    private static final Path PAGE = Path.of("..", "..", "docs", "api", "java-client.md");
    private static final Path EXAMPLE = Path.of("..", "example");
    private static final Pattern CODE = Pattern.compile("```(?:java|xml)\n(.*?)```", Pattern.DOTALL);

    @ParameterizedTest
    @CsvSource({"java-client.md, 7", "feed.md, 3"})
    void shouldShowCodeOfTheExample(final String page, final int blockCount) throws IOException
    {
        final String example;
        try (Stream<Path> files = Files.walk(EXAMPLE))
        {
            example = files.filter((file) -> file.toString().matches(".*(src.*\\.java|example.pom\\.xml)"))
                .map(EmbeddingPageTest::read).collect(Collectors.joining());
        }
        final Matcher code = CODE.matcher(read(PAGE.resolveSibling(page)));
        int count = 0;
        while (code.find())
        {
            assertTrue(example.contains(code.group(1)), () -> "not in the example: " + code.group(1));
            count++;
        }
        assertEquals(blockCount, count, "blocks of code");
    }

    @Test
    void shouldNameTheOptionsThatTheExampleIsRunWith()
    {
        assertTrue(read(PAGE).contains("\n" + String.join(" ", ExampleProject.OPTIONS) + "\n"));
    }

    private static String read(final Path file)
    {
        try
        {
            return Files.readString(file);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
