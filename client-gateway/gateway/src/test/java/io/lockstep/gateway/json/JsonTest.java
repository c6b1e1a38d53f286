package io.lockstep.gateway.json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class JsonTest
{
    @Test
    void shouldPutCommasAndEscapesWhereTheyBelong()
    {
        final String text = new JsonWriter().beginObject()
            .field("a", "q\"b\\c\n\u2028é")
            .field("n", -5)
            .field("t", true)
            .field("d", 150, 2)
            .field("z", (String)null)
            .beginArray("l").value(1).value("x").beginArray().endArray().beginObject().endObject().endArray()
            .name("o").beginObject().field("k", "v").endObject()
            .endObject().toString();

        assertEquals(
            "{\"a\":\"q\\\"b\\\\c\\n\\u2028é\",\"n\":-5,\"t\":true,\"d\":\"1.50\",\"z\":null," +
            "\"l\":[1,\"x\",[],{}],\"o\":{\"k\":\"v\"}}",
            text);
    }

    @Test
    void shouldReadFieldsInOrderWithTheDigitsThatWereSent() throws IOException
    {
        assertEquals(
            List.of("s=x", "n=0.0100", "e=0.0000001", "b=true", "l=[A, B]", "none=[]"),
            read("{\"s\":\"x\",\"n\":0.0100,\"e\":1e-7,\"b\":true,\"l\":[\"A\",\"B\"],\"z\":null,\"none\":[]}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", " ", "[]", "1", "\"x\"", "{", "{\"a\"}", "{\"a\":}", "{\"a\":1", "{\"a\":1}}", "{\"a\":1} x", "{\"a\":{}}",
        "{\"a\":[[1]]}", "{\"a\":[null]}", "{\"a\":NaN}", "{\"a\":01}", "{'a':1}", "{\"a\":1,}", "{\"a\":[1}", "\u0000"
    })
    void shouldRejectWhatIsNotOneFlatObject(final String text)
    {
        assertThrows(IOException.class, () -> read(text));
    }

    @Test
    void shouldReadLists() throws IOException
    {
        assertEquals(
            List.of(
                List.of(new FlatJsonParser.Field("a", List.of("0.10"), false)), List.of(),
                List.of(new FlatJsonParser.Field("l", List.of("x"), true))),
            FlatJsonParser.readObjects(" [{\"a\":0.10,\"z\":null}, {}, {\"l\":[\"x\"]}] "));
        assertEquals(List.of("1", "b"), FlatJsonParser.readScalars("[1, \"b\"]"));
        assertEquals(List.of(), FlatJsonParser.readObjects("[]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "{}", "1", "[", "[,]", "[{}", "[{]", "[{}] []", "[{\"a\":{}}]", "[null]", "[[]]", "[{},1]"
    })
    void shouldRejectWhatIsNoListOfFlatObjects(final String text)
    {
        assertThrows(IOException.class, () -> FlatJsonParser.readObjects(text));
        assertThrows(IOException.class, () -> FlatJsonParser.readScalars(text));
    }

    @Test
    void shouldRejectNumbersAndNestingBeyondReason()
    {
        assertThrows(IOException.class, () -> read("{\"a\":" + "9".repeat(65) + "}"));
        assertThrows(IOException.class, () -> read("{\"a\":" + "[".repeat(10_000)));
    }

    private static List<String> read(final String text) throws IOException
    {
        final List<String> fields = new ArrayList<>();
        FlatJsonParser.read(text.getBytes(StandardCharsets.UTF_8), (name, values, isList) ->
            fields.add(name + (isList ? "=" + values : "=" + values.get(0))));
        return fields;
    }
}
