package io.lockstep.node.storage;

import io.lockstep.restore.DurableFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The stream positions that the {@link EventArchiver} has copied, so that a restart need not visit each term again. It
 * is only a hint: no deletion relies on it.
 *
 * @param to the end of a term.
 */
record ArchivedRange(long from, long to)
{
    static final ArchivedRange NONE = new ArchivedRange(0, 0);

    private static final Logger LOG = LoggerFactory.getLogger(ArchivedRange.class);
    private static final String FILE = "archived-range";
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18}) (\\d{1,18})\n");

    /** Returns {@link #NONE} if the file is missing or damaged. */
    static ArchivedRange read(final Path recordingsDir)
    {
        try
        {
            final Matcher text = TEXT.matcher(Files.readString(recordingsDir.resolve(FILE)));
            final long to = text.matches() ? Long.parseLong(text.group(2)) : 0;
            return to == TermCopier.endOfTerm(to - 1) && to > 0 ?
                new ArchivedRange(Long.parseLong(text.group(1)), to) : NONE;
        }
        catch (final IOException ex)
        {
            return NONE;
        }
    }

    /** A full disk must not stop the purge that frees it, so a failure is only logged. */
    void write(final Path recordingsDir)
    {
        try
        {
            DurableFiles.writeWithoutFsync(
                recordingsDir.resolve(FILE), (from + " " + to + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        catch (final UncheckedIOException ex)
        {
            LOG.debug("cannot write {}", FILE, ex);
        }
    }

    boolean contains(final long position)
    {
        return from <= position && position < to;
    }
}
