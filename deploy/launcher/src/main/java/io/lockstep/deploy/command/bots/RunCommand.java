package io.lockstep.deploy.command.bots;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.sandbox.Sandbox;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.util.List;

/** The {@code run} command: opens a sandbox, and prints the commands by which the {@code lockstep} script enters it. */
@Command(
    name = "run",
    showEndOfOptionsDelimiterInUsageHelp = true,
    description = "Run a bot that has Binance's host names built in. Those names lead to this exchange, over TLS " +
        "that the bot trusts. No other host is reachable.",
    footer = {
        "",
        "Example: deploy/lockstep run -- curl https://api.binance.com/api/v3/time",
        "",
        "The exit code is the command's. Processes that it leaves behind are killed."})
public final class RunCommand extends InstanceCommand
{
    /** System property with the pid of the script. The script sets it if a command follows {@code --}. */
    private static final String SCRIPT_PID = "lockstep.run.pid";

    @Parameters(paramLabel = "COMMAND", arity = "1..*", description = "The program and its arguments, after --.")
    private List<String> command;

    @Override
    public Integer call()
    {
        final Long scriptPid = Long.getLong(SCRIPT_PID);
        // The script passes on none of the program's arguments, so any further word must have come before the --
        // delimiter.
        if (null == scriptPid || command.size() > 1)
        {
            throw usageError("put -- before the command: run -- " + command.get(0));
        }
        final Instance instance = instance();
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
        final PrintWriter out = out();
        out.print("# sandbox\n" + new Sandbox(instance.sandbox(), port, scriptPid).open(command.get(0)));
        out.flush();
        return 0;
    }
}
