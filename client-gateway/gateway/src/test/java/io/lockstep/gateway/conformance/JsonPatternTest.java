package io.lockstep.gateway.conformance;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Every kind of pattern can fail; otherwise the conformance checks would pass on anything. */
class JsonPatternTest
{
    private static final Map<String, String> SHAPES = Map.of("order", "{id:int side:str}");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5                | 5                      | "5"
        5.0              | "5.00000000"           | 5.0
        5.0              | "5"                    | "5.01"
        "5.0"            | "5.0"                  | "5.00"
        true             | true                   | "true"
        NEW              | "NEW"                  | "FILLED"
        int              | -1                     | 1.5
        dec              | "0.1"                  | "1e3"
        str              | "a"                    | ""
        bool             | false                  | 0
        ms               | 1700000000000          | 1700000000000000
        us               | 1700000000000000       | 1700000000000
        {a:null}         | {"a":null}             | {}
        {a:any}          | {"a":null}             | {}
        {a:absent}       | {"b":1}                | {"a":null}
        {a:!1}           | {"a":2}                | {}
        {a:!1}           | {"a":2}                | {"a":1}
        {a:$x b:$x}      | {"a":7,"b":7}          | {"a":7,"b":8}
        {}               | {}                     | []
        [1 2]            | [1,2]                  | [2,1]
        []               | []                     | [1]
        [has 2 1]        | [1,2,3]                | [1,3]
        [lacks 2]        | [1]                    | [1,2]
        [each int]       | [1,2]                  | []
        [each int]       | [1]                    | [1,"2"]
        @order{side:BUY} | {"id":1,"side":"BUY"}  | {"side":"BUY"}
        @order{side:BUY} | {"id":1,"side":"BUY"}  | {"id":1,"side":"SELL"}
        """)
    void shouldTellMatchFromMismatch(final String text, final String matching, final String other)
    {
        final JsonPattern pattern = new JsonPattern(text, SHAPES);
        assertEquals(List.of(), pattern.mismatches(Response.parse(matching), new HashMap<>()));
        assertNotEquals(List.of(), pattern.mismatches(Response.parse(other), new HashMap<>()));
    }

    @Test
    void shouldRejectMalformedPatterns()
    {
        for (final String text : List.of("{a:1", "[1", "{a:1} 2", "@trade", "{a}", "{a:1]"))
        {
            assertThrows(IllegalArgumentException.class, () -> new JsonPattern(text, SHAPES), text);
        }
    }
}
