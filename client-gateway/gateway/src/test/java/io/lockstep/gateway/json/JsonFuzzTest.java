package io.lockstep.gateway.json;

import io.lockstep.json.JsonNodes;
import io.lockstep.settings.testing.Fuzzer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Differential fuzzing: decimals against BigDecimal, and JSON bodies against Jackson's tree model. */
class JsonFuzzTest
{
    private static final String[] NUMBER_TOKENS = {
        "0", "9", ".", "-", "e", "E+", "e-30", "e31", "e2147483647", "e-2147483648", "9223372036854775807",
        "9223372036854775808"};
    private static final Pattern JSON_NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
    private static final ObjectMapper MAPPER = JsonNodes.mapper()
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .build();

    @ParameterizedTest
    @ValueSource(ints = {0, 8, 18})
    void shouldParseDecimalsExactly(final int scale)
    {
        new Fuzzer("decimals").samples("0", "1.50", "92233720368.54775807", "9.223372036854775807", "00012.000")
            .tokens(NUMBER_TOKENS).maxInputBytes(64).maxAllocation(1_024, 2).run(
                10_000, (input) -> Decimals.parse(new String(input, ISO_8859_1), scale),
                (input, mantissa) -> assertEquals(mantissaOf(new String(input, ISO_8859_1), scale), mantissa));
    }

    private static long mantissaOf(final String text, final int scale)
    {
        if (!text.matches(Decimals.LEGAL))
        {
            return Decimals.MALFORMED;
        }
        final BigDecimal mantissa = new BigDecimal(text).movePointRight(scale);
        if (mantissa.stripTrailingZeros().scale() > 0)
        {
            return Decimals.TOO_PRECISE;
        }
        return mantissa.toBigInteger().bitLength() < Long.SIZE ? mantissa.longValueExact() : Decimals.TOO_LARGE;
    }

    @Test
    void shouldRemoveExponentsWithoutChangingTheValue()
    {
        new Fuzzer("exponents").samples("1e-3", "-1.50E+2", "0.00e5", "12.5", "1e-2147483648").tokens(NUMBER_TOKENS)
            .maxInputBytes(64).maxAllocation(4_096, 16).run(
                20_000,
                (input) ->
                {
                    final String token = new String(input, ISO_8859_1);
                    return JSON_NUMBER.matcher(token).matches() ? Decimals.plain(token) : token;
                },
                (input, plain) ->
                {
                    final String token = new String(input, ISO_8859_1);
                    if (plain.equals(token))
                    {
                        assertFalse(token.matches("-?[1-9](\\.[0-9]{1,9})?e-?[12]?[0-9]"));
                        return;
                    }
                    assertTrue(plain.matches("-?[0-9]{1,70}(\\.[0-9]{1,70})?"), plain);
                    assertEquals(0, new BigDecimal(token).compareTo(new BigDecimal(plain)), plain);
                });
    }

    @Test
    void shouldReadFlatObjectsAsATreeParserDoes()
    {
        new Fuzzer("JSON bodies")
            .samples("{\"a\":\"x\\u20ac\",\"b\":1.5e3,\"c\":[\"p\",2,true],\"d\":null,\"e\":false}", "{}")
            .tokens(NUMBER_TOKENS).tokens("{", "}", "[", "]", ",", ":", "\"", "\\", "\\ud800", "null", "\"k\":1,", " ")
            .maxInputBytes(16_384).maxAllocation(64 * 1024, 128).run(
                20_000,
                (input) ->
                {
                    final List<FlatJsonParser.Field> fields = new ArrayList<>();
                    try
                    {
                        FlatJsonParser.read(input, (name, values, isList) ->
                            fields.add(new FlatJsonParser.Field(name, values, isList)));
                        return fields;
                    }
                    catch (final IOException ex)
                    {
                        return null;
                    }
                },
                JsonFuzzTest::compare);
    }

    private static void compare(final byte[] input, final List<FlatJsonParser.Field> fields)
    {
        final JsonNode tree;
        try
        {
            tree = MAPPER.readTree(input);
        }
        catch (final NumberFormatException ex)
        {
            // Valid JSON, with an exponent beyond BigDecimal.
            return;
        }
        catch (final JacksonException ex)
        {
            assertTrue(null == fields || ex.getCause() instanceof NumberFormatException, ex::toString);
            return;
        }
        if (null == fields)
        {
            // Longer inputs may exceed the length of a number, and a repeated name hides a value from the tree.
            assertFalse(input.length < 64 && tree.isObject() && tree.size() == count(input, ':') &&
                tree.valueStream().allMatch(JsonNode::isValueNode));
            return;
        }
        final Map<String, FlatJsonParser.Field> last = new HashMap<>();
        fields.forEach((field) -> last.put(field.name(), field));
        assertTrue(tree.isObject() && last.keySet().stream().allMatch(tree::has));
        tree.properties().stream().filter((entry) -> !entry.getValue().isNull()).forEach((entry) ->
        {
            final FlatJsonParser.Field field = last.get(entry.getKey());
            final JsonNode node = entry.getValue();
            assertEquals(node.isArray(), field.isList());
            assertEquals(node.isArray() ? node.size() : 1, field.values().size());
            for (int i = 0; i < field.values().size(); i++)
            {
                final JsonNode value = node.isArray() ? node.get(i) : node;
                final String text = field.values().get(i);
                assertTrue(value.isNumber() ? 0 == value.decimalValue().compareTo(new BigDecimal(text)) :
                    value.isValueNode() && value.asString().equals(text), text);
            }
        });
    }

    private static long count(final byte[] input, final char sign)
    {
        return new String(input, ISO_8859_1).chars().filter((c) -> sign == c).count();
    }
}
