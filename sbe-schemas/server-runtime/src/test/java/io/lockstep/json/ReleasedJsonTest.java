package io.lockstep.json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The released behaviour where it differs from Jackson's defaults. */
class ReleasedJsonTest
{
    @Test
    void shouldEscapeSurrogatesButNotSlashes()
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JsonFactories.builder().build().createGenerator(ObjectWriteContext.empty(), bytes))
        {
            json.writeString("a/\uD83D\uDE00\uD800");
        }
        assertEquals("\"a/\\uD83D\\uDE00\\uD800\"", bytes.toString(StandardCharsets.UTF_8));
    }

    @Test
    void shouldReadAndWriteAThousandLevels() throws IOException
    {
        final String deepest = "[".repeat(1_000) + "]".repeat(1_000);
        assertEquals(deepest, JsonNodes.write(JsonNodes.read(deepest)));
        assertThrows(IOException.class, () -> JsonNodes.read('[' + deepest + ']'));
        assertThrows(IllegalArgumentException.class, () -> Json.parse('[' + deepest + ']'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"a      | Unexpected end-of-input in field name
        {a:1}    | was expecting double-quote to start field name
        {"a":[1  | line: 1, column: 6])
        {"a":[1} | line: 1, column: 6])
        """)
    void shouldKeepTheWordingOfAnError(final String text, final String end)
    {
        final String message = assertThrows(IllegalArgumentException.class, () -> Json.parse(text)).getMessage();
        assertTrue(message.endsWith(end), message);
    }

    @Test
    void shouldThrowTheIoErrorItself(@TempDir final Path directory)
    {
        assertThrows(FileNotFoundException.class, () -> JsonNodes.read(directory.resolve("none.json")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                   | ''                   | 0  | false
        null                 | null                 | 0  | false
        {"a":1}              | ''                   | 0  | false
        [1]                  | ''                   | 0  | false
        true                 | true                 | 1  | true
        2                    | 2                    | 2  | true
        2.5                  | 2.5                  | 2  | false
        18446744073709551617 | 18446744073709551617 | 1  | true
        "017"                | 017                  | 17 | false
        "true"               | true                 | 0  | true
        """)
    void shouldCoerceAnyNode(final String json, final String text, final long number, final boolean isTrue)
        throws IOException
    {
        final JsonNode node = JsonNodes.read(json);
        assertEquals(text, JsonNodes.text(node));
        assertEquals(number, JsonNodes.number(node));
        assertEquals(isTrue, JsonNodes.isTrue(node));
    }
}
