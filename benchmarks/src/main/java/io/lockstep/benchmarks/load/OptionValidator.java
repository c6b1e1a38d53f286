package io.lockstep.benchmarks.load;

import picocli.CommandLine;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** Throws a usage error that names the option and its rule. */
public record OptionValidator(CommandLine commandLine)
{
    void require(final boolean isMet, final String option, final String rule)
    {
        if (!isMet)
        {
            throw new CommandLine.ParameterException(commandLine, option + ": " + rule);
        }
    }

    boolean isGiven(final String option)
    {
        return commandLine.getParseResult().hasMatchedOption(option);
    }

    public void range(final String option, final long value, final long min, final long max)
    {
        require(value >= min && value <= max, option, "must be " + min + " to " + max + ", not " + value);
    }

    void url(final URI url, final String option)
    {
        require(
            "http".equals(url.getScheme()) && null != url.getHost() && url.getPort() > 0, option,
            "must be http://host:port, not " + url);
    }

    /** Checks an output file now, so that a bad path does not waste a whole run. */
    void writable(final Path file, final String option)
    {
        if (null != file)
        {
            final Path folder = file.toAbsolutePath().getParent();
            require(!Files.isDirectory(file), option, "must be a file, but is a folder: " + file);
            require(Files.isDirectory(folder), option, "must be in a folder that exists: " + file);
            require(Files.isWritable(Files.exists(file) ? file : folder), option, "must be writable: " + file);
        }
    }
}
