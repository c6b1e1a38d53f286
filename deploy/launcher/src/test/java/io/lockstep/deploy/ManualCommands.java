package io.lockstep.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code admin} commands in the code blocks of a manual's page. */
final class ManualCommands
{
    private static final String PREFIX = "deploy/lockstep admin ";
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");
    private static final Pattern EXIT_CODE = Pattern.compile(" +# exit code (\\d)$");

    /** A command's arguments, from {@code admin} on, and the exit code that its comment names, or 0. */
    record Example(List<String> arguments, int exitCode)
    {
    }

    private ManualCommands()
    {
    }

    static List<Example> of(final Path page) throws IOException
    {
        return Files.readString(page).replace("\\\n", "").lines().filter((line) -> line.startsWith(PREFIX))
            .map(ManualCommands::parse).toList();
    }

    private static Example parse(final String line)
    {
        final Matcher exitCode = EXIT_CODE.matcher(line);
        final boolean hasExitCode = exitCode.find();
        final List<String> words = WORD.matcher(hasExitCode ? line.substring(0, exitCode.start()) : line).results()
            .skip(1).map((word) -> null == word.group(1) ? word.group(2) : word.group(1)).toList();

        return new Example(words, hasExitCode ? Integer.parseInt(exitCode.group(1)) : 0);
    }
}
