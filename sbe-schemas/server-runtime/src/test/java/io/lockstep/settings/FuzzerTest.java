package io.lockstep.settings;

import io.lockstep.settings.testing.Fuzzer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FuzzerTest
{
    private final Fuzzer fuzzer = new Fuzzer("planted fault").samples("key=value").tokens("=");

    @Test
    void shouldFindAnUndocumentedExceptionAndNameTheSeed()
    {
        final AssertionError error = assertThrows(AssertionError.class, () ->
            fuzzer.run(1_000, (input) -> text(input).split("=")[1], (input, value) -> assertNotNull(value)));

        assertTrue(error.getCause() instanceof ArrayIndexOutOfBoundsException, error.getMessage());
        assertTrue(error.getMessage().contains("-Dfuzz.seed="), error.getMessage());
    }

    @Test
    void shouldFindQuadraticAllocation()
    {
        final AssertionError error = assertThrows(AssertionError.class, () ->
            fuzzer.run(5_000, (input) -> new byte[input.length * input.length], (input, copy) -> assertNotNull(copy)));

        assertTrue(error.getMessage().contains("the cap is"), error.getMessage());
    }

    @Test
    void shouldRepeatItsInputs()
    {
        final List<String> first = new ArrayList<>();
        final List<String> second = new ArrayList<>();
        fuzzer.maxAllocation(Integer.MAX_VALUE, 0);

        fuzzer.run(100, FuzzerTest::text, (input, text) -> first.add(text));
        fuzzer.run(100, FuzzerTest::text, (input, text) -> second.add(text));

        assertEquals(first, second);
        assertTrue(first.stream().distinct().count() > 50);
    }

    private static String text(final byte[] input)
    {
        return new String(input, StandardCharsets.ISO_8859_1);
    }
}
