package io.lockstep.settlement.sink;

import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Operator commands for one sink. Each command is a file in the journal directory, so it survives a restart and file
 * permissions control who may issue it.
 */
public final class SinkCommands
{
    /** The commands, each with the pattern that its file's content must match. */
    public enum Command
    {
        /** Stop writing until RESUME. */
        PAUSE("(?s).*", "a reason"),
        /** Continue after a pause, or after a halt whose cause has been fixed. */
        RESUME("(?s).*", "anything"),
        /** Wipe the store and refill it from the nodes' recording. */
        REBUILD("[a-z. ]*", "space-separated topics, or nothing"),
        /** Rewrite all events after a given eventSeq. */
        RESET("[0-9]{1,18}", "an eventSeq"),
        /** Skip the event at which the sink has halted. */
        SKIP("[0-9]{1,18} .+", "an eventSeq and a reason");

        private final String pattern;
        private final String rule;

        Command(final String pattern, final String rule)
        {
            this.pattern = pattern;
            this.rule = rule;
        }
    }

    /** The argument of a rebuild that need only undo what follows the newest recorded fork. */
    public static final String UNDO = "undo";
    /** The argument of a rebuild that begins at a recent event instead of the first. */
    public static final String RECENT = "recent";

    private static final Logger LOG = LoggerFactory.getLogger(SinkCommands.class);

    private final Path directory;
    private final String sink;

    public SinkCommands(final Path directory, final String sink)
    {
        this.directory = directory;
        this.sink = sink;
    }

    private Path file(final Command command)
    {
        return directory.resolve(sink + "." + command.name().toLowerCase(Locale.ROOT));
    }

    public void issue(final Command command, final String text)
    {
        DurableFiles.writeWithoutFsync(file(command), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the command's argument, or null if the command is not pending. A malformed command is deleted. */
    public String read(final Command command)
    {
        try
        {
            final String text = TextFile.read(file(command)).text().strip();
            if (text.matches(command.pattern))
            {
                return text;
            }
            if (!text.isEmpty())
            {
                LOG.error("{} must contain {}, not: {}", file(command), command.rule, text);
                done(command);
            }
            return null;
        }
        catch (final NoSuchFileException ex)
        {
            return null;
        }
        catch (final SettingsException ex)
        {
            LOG.error(ex.getMessage());
            done(command);
            return null;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public void done(final Command command)
    {
        UncheckedIo.run(() -> Files.deleteIfExists(file(command)));
    }
}
