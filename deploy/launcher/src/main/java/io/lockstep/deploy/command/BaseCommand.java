package io.lockstep.deploy.command;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;

/** What the launcher's commands share: {@code --help}, the output streams and usage errors. */
@Command(mixinStandardHelpOptions = true)
public abstract class BaseCommand
{
    @Spec
    protected CommandSpec spec;

    protected final PrintWriter out()
    {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err()
    {
        return spec.commandLine().getErr();
    }

    /** A failure that is printed with the command's help, and exits with 2. */
    protected final ParameterException usageError(final String message)
    {
        return new ParameterException(spec.commandLine(), message);
    }

    /** Throws a {@link #usageError} unless the rule is met. */
    protected final void require(final boolean isMet, final String message)
    {
        if (!isMet)
        {
            throw usageError(message);
        }
    }

    /** The instance's processes. Their starts and stops are reported on standard output. */
    protected static LocalExchange exchange(final Instance instance)
    {
        return new LocalExchange(SourceTree.find(), instance, new Progress(System.out), new SbeGenesis());
    }
}
