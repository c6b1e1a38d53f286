package io.lockstep.gateway.conformance;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** An unindented line of a data file, split after its first word, with the indented lines below it. */
record Block(String keyword, String title, List<String> lines, String location)
{
    private static final String CONTINUATION = "        ";

    /** Reads a file of the resource folder {@code conformance}. A doubly indented line continues the previous one. */
    static List<Block> read(final String file)
    {
        final List<Block> blocks = new ArrayList<>();
        int number = 0;
        for (final String line : text(file).split("\n"))
        {
            number++;
            if (line.isBlank() || line.strip().startsWith("#"))
            {
                continue;
            }
            if (line.startsWith(" "))
            {
                final List<String> lines = blocks.getLast().lines();
                lines.add((line.startsWith(CONTINUATION) ? lines.removeLast() + ' ' : "") + line.strip());
            }
            else
            {
                final String[] words = line.split(" ", 2);
                blocks.add(new Block(words[0], words[1], new ArrayList<>(), file + ':' + number));
            }
        }
        return blocks;
    }

    IllegalArgumentException error(final String message)
    {
        return new IllegalArgumentException(location + ": " + message);
    }

    private static String text(final String file)
    {
        try (InputStream in = Block.class.getResourceAsStream("/conformance/" + file))
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
