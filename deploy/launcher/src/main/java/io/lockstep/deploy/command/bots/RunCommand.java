package io.lockstep.deploy.command.bots;

import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.StatusPageClient;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.sandbox.Sandbox;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.util.List;

/** The {@code run} command: opens a sandbox, and prints the commands by which the {@code lockstep} script enters it. */
@Command(
    name = "run",
    mixinStandardHelpOptions = true,
    showEndOfOptionsDelimiterInUsageHelp = true,
    description = "Run a bot that has Binance's host names built in. Those names lead to this exchange, over TLS " +
        "that the bot trusts. No other host is reachable.",
    footer = {
        "",
        "Example: deploy/lockstep run -- curl https://api.binance.com/api/v3/time",
        "",
        "The exit code is the command's. Processes that it leaves behind are killed."})
public final class RunCommand implements Runnable
{
    /** System property with the pid of the script. The script sets it if a command follows {@code --}. */
    private static final String SCRIPT_PID = "lockstep.run.pid";

    @Spec
    private CommandSpec spec;

    @Mixin
    private InstanceOption instanceOption;

    @Parameters(paramLabel = "COMMAND", arity = "1..*", description = "The program and its arguments, after --.")
    private List<String> command;

    @Override
    public void run()
    {
        final Long scriptPid = Long.getLong(SCRIPT_PID);
        // The script keeps the program's arguments, so further words stood before the delimiter.
        if (null == scriptPid || command.size() > 1)
        {
            throw new ParameterException(spec.commandLine(), "put -- before the command: run -- " + command.get(0));
        }
        final Instance instance = instanceOption.instance();
        final int port = instance.settings().ports().gateway();
        final StatusPageClient.Answer answer = StatusPageClient.get(port, "/readyz");
        if (0 == answer.code())
        {
            throw new CommandFailure("the exchange is down: no gateway answers on port " + port + "; " +
                instance.adviceToStart("up"));
        }
        if (HttpURLConnection.HTTP_OK != answer.code())
        {
            throw new CommandFailure("the gateway on port " + port + " is not ready (" + answer.body().strip() +
                "); see: " + instance.command("status"));
        }
        final PrintWriter out = spec.commandLine().getOut();
        out.print("# sandbox\n" + new Sandbox(instance.sandbox(), port, scriptPid).open(command.get(0)));
        out.flush();
    }
}
