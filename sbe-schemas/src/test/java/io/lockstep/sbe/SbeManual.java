package io.lockstep.sbe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands and test vectors that docs/api/sbe.md publishes. */
public final class SbeManual
{
    private SbeManual()
    {
    }

    /** The bytes of a test vector's row. */
    public static byte[] vector(final String name) throws IOException
    {
        return HexFormat.of().parseHex(find("(?m)^" + name + " +([0-9a-f ]+)$").replace(" ", ""));
    }

    /** The first group of the first match. */
    static String find(final String regex) throws IOException
    {
        final Matcher match = Pattern.compile(regex).matcher(Files.readString(Path.of("..", "docs", "api", "sbe.md")));
        assertTrue(match.find(), regex);
        return match.group(1);
    }
}
