package io.lockstep.benchmarks.replay;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

import static org.junit.jupiter.api.Assertions.assertEquals;

class BookOutputFormatterTest
{
    @Test
    void shouldGroupBySeqThenTypeAndKeepTheOrderWithin() throws Exception
    {
        final BookOutputFormatter lines = new BookOutputFormatter();
        lines.add(3, 5, 0, 7);
        lines.add(1, 5, 100, 2);
        lines.add(1, 5, 99, 1);
        lines.add(4, -1, 9);
        lines.add(0, 4, 1);

        final String expected = "0,4,1\n1,5,100,2\n1,5,99,1\n3,5,0,7\n4,18446744073709551615,9";
        assertEquals(
            HexFormat.of().formatHex(
                MessageDigest.getInstance("SHA-256").digest(expected.getBytes(StandardCharsets.US_ASCII))),
            lines.sha256());
        assertEquals("1,5,100,2", lines.line(1));
        assertEquals("4,18446744073709551615,9", lines.line(4));
        assertEquals(5, lines.count());
    }

    @Test
    void shouldHashNothing()
    {
        assertEquals(
            "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855", new BookOutputFormatter().sha256());
    }
}
