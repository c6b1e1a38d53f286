package io.lockstep.deploy;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.HostRouter;
import io.lockstep.deploy.command.admin.AdminCommand;
import io.lockstep.deploy.command.audit.ArchiveCommand;
import io.lockstep.deploy.command.audit.CqlCommand;
import io.lockstep.deploy.command.audit.ExportCommand;
import io.lockstep.deploy.command.audit.ProveBalanceCommand;
import io.lockstep.deploy.command.audit.ProveLiabilitiesCommand;
import io.lockstep.deploy.command.audit.TopicCommand;
import io.lockstep.deploy.command.audit.VerifyBalanceCommand;
import io.lockstep.deploy.command.audit.VerifyCommand;
import io.lockstep.deploy.command.bots.BadDayCommand;
import io.lockstep.deploy.command.bots.MissingPlayCommand;
import io.lockstep.deploy.command.bots.PlayCommand;
import io.lockstep.deploy.command.bots.RunCommand;
import io.lockstep.deploy.command.measure.BenchCommand;
import io.lockstep.deploy.command.measure.ChaosCommand;
import io.lockstep.deploy.command.measure.LoadCommand;
import io.lockstep.deploy.command.measure.ReplayCommand;
import io.lockstep.deploy.command.measure.SoakCommand;
import io.lockstep.deploy.command.operate.CheckStoresCommand;
import io.lockstep.deploy.command.operate.ClusterCommand;
import io.lockstep.deploy.command.operate.HaltCommand;
import io.lockstep.deploy.command.operate.NodeCommand;
import io.lockstep.deploy.command.operate.PreflightCommand;
import io.lockstep.deploy.command.operate.ResumeCommand;
import io.lockstep.deploy.command.operate.SettlementCommand;
import io.lockstep.deploy.command.operate.SnapshotCommand;
import io.lockstep.deploy.command.recover.BackupCommand;
import io.lockstep.deploy.command.recover.CloseCommand;
import io.lockstep.deploy.command.recover.DrillCommand;
import io.lockstep.deploy.command.recover.LossCommand;
import io.lockstep.deploy.command.recover.OpenCommand;
import io.lockstep.deploy.command.recover.PromoteCommand;
import io.lockstep.deploy.command.recover.RestoreCommand;
import io.lockstep.deploy.command.recover.UnbarCommand;
import io.lockstep.deploy.command.run.DemoCommand;
import io.lockstep.deploy.command.run.DownCommand;
import io.lockstep.deploy.command.run.KeysCommand;
import io.lockstep.deploy.command.run.LogsCommand;
import io.lockstep.deploy.command.run.SmokeCommand;
import io.lockstep.deploy.command.run.StatusCommand;
import io.lockstep.deploy.command.run.UpCommand;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.settings.SettingsException;
import io.lockstep.tools.ToolException;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine;
import picocli.CommandLine.Command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Entry point of {@code deploy/lockstep COMMAND}. Exit codes: 0 success, 1 failure, 2 usage error. */
@Command(name = "lockstep", version = "lockstep 0.8.0")
public final class Lockstep extends BaseCommand implements Runnable
{
    /** A plain file, because deploy/lockstep also prints it in a checkout that has never been built. */
    private static final String HELP = "help.txt";
    private static final String ADMIN = "admin";
    private static final List<Class<?>> COMMANDS = List.of(
        UpCommand.class, StatusCommand.class, DemoCommand.class, DownCommand.class, CqlCommand.class,
        TopicCommand.class, VerifyCommand.class, ArchiveCommand.class, CheckStoresCommand.class, RunCommand.class,
        LoadCommand.class, PlayCommand.class, LogsCommand.class, NodeCommand.class,
        SettlementCommand.class, ChaosCommand.class, ExportCommand.class, ProveLiabilitiesCommand.class,
        ProveBalanceCommand.class, VerifyBalanceCommand.class, SnapshotCommand.class, BackupCommand.class,
        SmokeCommand.class, KeysCommand.class, ReplayCommand.class, BenchCommand.class, SoakCommand.class,
        DrillCommand.class, PromoteCommand.class, LossCommand.class, HaltCommand.class, ResumeCommand.class,
        RestoreCommand.class, CloseCommand.class, OpenCommand.class,
        BadDayCommand.class, ClusterCommand.class, PreflightCommand.class, UnbarCommand.class);

    public static void main(final String[] arguments)
    {
        // Rendered configuration and command lines must not depend on the user's locale.
        Locale.setDefault(Locale.ROOT);
        final String command = arguments.length > 0 ? arguments[0] : "";
        // A reason such as @alice is text, and must not be replaced by the content of a file.
        System.exit(commandLine(command).setExpandAtFiles(!ADMIN.equals(command)).execute(arguments));
    }

    /** Builds the command with all its subcommands. */
    public static CommandLine commandLine()
    {
        return commandLine("");
    }

    /** Builds only the named subcommand, because reflection over all is slow. An unknown name gets all. */
    public static CommandLine commandLine(final String name)
    {
        final List<Class<?>> named =
            COMMANDS.stream().filter((type) -> name.equals(type.getAnnotation(Command.class).name())).toList();
        final CommandLine lockstep = new CommandLine(new Lockstep());
        if (!ADMIN.equals(name))
        {
            (named.isEmpty() ? COMMANDS : named).stream().map(Lockstep::asInstalled).forEach(lockstep::addSubcommand);
        }
        if (named.isEmpty())
        {
            lockstep.addSubcommand(AdminCommand.create());
        }
        lockstep.getCommandSpec().usageMessage()
            .sectionKeys(List.of(HELP)).sectionMap(Map.of(HELP, (help) -> UncheckedIo.get(Lockstep::readHelp)));
        return lockstep
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionStrategy(new HostRouter())
            .setExecutionExceptionHandler((failure, commandLine, parsed) ->
            {
                commandLine.getErr().println("lockstep: " + explain(failure));
                return failure instanceof UsageFailure ? CommandLine.ExitCode.USAGE : CommandLine.ExitCode.SOFTWARE;
            });
    }

    /** The options of play have the simulator's types, so its class cannot be inspected without that jar. */
    private static Class<?> asInstalled(final Class<?> command)
    {
        final boolean isMissing =
            PlayCommand.class == command && null == Lockstep.class.getResource("/io/lockstep/market/FileReplay.class");
        return isMissing ? MissingPlayCommand.class : command;
    }

    private static String readHelp() throws IOException
    {
        try (InputStream text = Lockstep.class.getResourceAsStream(HELP))
        {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String explain(final Exception failure)
    {
        if (failure instanceof UncheckedIOException && failure.getCause() instanceof FileSystemException cause &&
            null != cause.getFile())
        {
            return cause.getFile() + ": " + SettingsException.reason(Path.of(cause.getFile()), cause);
        }
        return failure instanceof ToolException || failure instanceof SettingsException ?
            failure.getMessage() : failure.toString();
    }

    @Override
    public void run()
    {
        throw usageError("missing command");
    }
}
