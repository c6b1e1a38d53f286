package io.lockstep.settlement.sink;

import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Parses the command lines of the bridge's tools. A {@code long} is a whole number from 1, and a
 * {@link SettlementConfiguration} is given as its file. An invalid command line or configuration exits with 2.
 */
public final class ToolCommandLine
{
    public static final String CONFIG = "CONFIG.properties";

    private ToolCommandLine()
    {
    }

    /**
     * @param tool a picocli command.
     * @param explanation the message of any other failure, which exits with 1.
     */
    public static CommandLine of(final Object tool, final Function<Exception, String> explanation)
    {
        // The bridge logs to standard output, which would garble a tool's output.
        System.getProperties().putIfAbsent("logback.configurationFile", "logback-verify.xml");
        final CommandLine line = new CommandLine(tool)
            .registerConverter(SettlementConfiguration.class, ToolCommandLine::configuration)
            .registerConverter(Long.class, ToolCommandLine::wholeNumber)
            .registerConverter(long.class, ToolCommandLine::wholeNumber)
            // A value such as a reason or a file name is text, even if it looks like an @file or an option.
            .setExpandAtFiles(false)
            .setAllowOptionsAsOptionParameters(true)
            .setAllowSubcommandsAsOptionParameters(true)
            .setUnmatchedOptionsArePositionalParams(true)
            // No argument can contain this character, so -- is text too.
            .setEndOfOptionsDelimiter("\0")
            .setOverwrittenOptionsAllowed(true)
            .setParameterExceptionHandler((failure, args) -> reportUsage(failure))
            .setExecutionExceptionHandler((failure, failed, parsed) ->
            {
                final boolean isUsage = failure instanceof ConfigurationException;
                failed.getErr().println(failure instanceof NoSuchFileException missing ?
                    "no such file: " + missing.getFile() : isUsage ? failure.getMessage() : explanation.apply(failure));
                return isUsage ? ExitCode.USAGE : ExitCode.SOFTWARE;
            });
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER,
            (help) -> "\nKeys of " + CONFIG + ":\n\n" + SettlementConfiguration.KEYS.help());
        return line;
    }

    private static int reportUsage(final ParameterException failure)
    {
        final CommandLine line = failure.getCommandLine();
        line.getErr().println(failure.getCause() instanceof ConfigurationException cause ?
            cause.getMessage() : failure.getMessage() + "\n" + line.getHelp().fullSynopsis().strip());
        return ExitCode.USAGE;
    }

    private static SettlementConfiguration configuration(final String file)
    {
        final SettlementConfiguration configuration = SettlementConfiguration.load(Path.of(file));
        configuration.warnings().forEach(LoggerFactory.getLogger(ToolCommandLine.class)::warn);
        return configuration;
    }

    private static long wholeNumber(final String text)
    {
        if (!text.matches("\\+?0*[1-9][0-9]{0,18}"))
        {
            throw new TypeConversionException("must be a whole number from 1, not " + text);
        }
        return Long.parseLong(text);
    }
}
