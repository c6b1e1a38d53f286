package io.lockstep.benchmarks.replay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Replays a {@link BookMessages} file, and compares the canonical output with the expected lines or hash in the same
 * folder.
 */
final class BookReplay
{
    private static final String HASHES_FILE_NAME = "hashes.csv";
    private static final int SHA256_LENGTH = 64;

    private final Path file;
    private final BookTranslator translation;
    private final ReplayResult result = new ReplayResult();

    /**
     * Runs the replay and the comparison.
     *
     * @throws BadInputException if the messages or the expected results are malformed.
     */
    BookReplay(final Path file, final ByteBuffer buffer) throws IOException
    {
        this.file = file;
        final BookMessages messages = new BookMessages(file, buffer);
        translation = new BookTranslator(messages).run();
        if (null != translation.rejection())
        {
            result.differs(file + ": " + translation.rejection());
            return;
        }
        result.values().put("messages", Integer.toString(messages.count()));
        result.values().put("lines", Integer.toString(translation.lines().count()));
        result.values().put("sha256", translation.lines().sha256());
        compareWithLines(file.resolveSibling(
            file.getFileName().toString().replaceFirst("\\.bin$", "") + ".expected.txt"));
        compareWithHash(file.resolveSibling(HASHES_FILE_NAME));
    }

    private void compareWithLines(final Path expectedFile) throws IOException
    {
        if (!Files.exists(expectedFile))
        {
            return;
        }
        result.checked(1);
        final BookOutputFormatter lines = translation.lines();
        result.differs(ExpectedValues.firstDifferentLine(expectedFile, lines.count(), lines::line));
    }

    private void compareWithHash(final Path hashesFile) throws IOException
    {
        if (!Files.exists(hashesFile))
        {
            return;
        }
        final List<String> rows = ExpectedValues.readLines(hashesFile);
        for (int i = 0; i < rows.size(); i++)
        {
            final String[] fields = rows.get(i).split(",", -1);
            if (3 != fields.length || SHA256_LENGTH != fields[2].length())
            {
                throw BadInputException.of(
                    hashesFile, "line " + (i + 1), "row", "must be file,messages,SHA-256", rows.get(i));
            }
            if (fields[0].equals(file.getFileName().toString()))
            {
                result.checked(2);
                compare(hashesFile, i, "messages", fields[1]);
                compare(hashesFile, i, "sha256", fields[2]);
            }
        }
    }

    private void compare(final Path hashesFile, final int row, final String name, final String expected)
    {
        final String actual = result.values().get(name);
        if (!actual.equals(expected))
        {
            result.differs(
                hashesFile + ": line " + (row + 1) + ": " + name + ": expected " + expected + ", is " + actual);
        }
    }

    ReplayResult result()
    {
        return result;
    }

    BookTranslator translation()
    {
        return translation;
    }
}
