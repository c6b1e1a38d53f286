package io.lockstep.node;

import io.lockstep.settings.SettingsException;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;

import java.util.function.Consumer;

/** Parses the command lines of the node's tools. Exit codes: 0 on success, 1 on failure and 2 on a usage error. */
public final class NodeTool
{
    private NodeTool()
    {
    }

    /**
     * @param tool a picocli command.
     * @param reporter prints any failure but a {@link SettingsException}, which is a usage error.
     */
    public static CommandLine of(final Object tool, final Consumer<Exception> reporter)
    {
        // A file name may look like an @file or an option.
        return new CommandLine(tool).setExpandAtFiles(false).setUnmatchedOptionsArePositionalParams(true)
            .setOverwrittenOptionsAllowed(true)
            .setExecutionExceptionHandler((failure, line, parsed) ->
            {
                if (failure instanceof SettingsException)
                {
                    line.getErr().println(failure.getMessage());
                    return ExitCode.USAGE;
                }
                reporter.accept(failure);
                return ExitCode.SOFTWARE;
            });
    }
}
