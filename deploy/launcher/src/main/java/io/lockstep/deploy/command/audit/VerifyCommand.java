package io.lockstep.deploy.command.audit;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.hosts.LocalDeployment;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The {@code verify} command: runs the verifier on the nodes' events, Kafka and the database, and returns its exit
 * code.
 */
@Command(
    name = "verify",
    description = "Verify the nodes' events, Kafka and the database against each other: no gaps, an intact hash " +
        "chain, conservation of funds, and every column and record. Exit code 1 on a difference or a missing node, 2 " +
        "if a store or all nodes are unreadable.")
public final class VerifyCommand extends InstanceCommand
{
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(24);

    @Mixin
    private CheckpointsOption checkpoints;

    @Option(
        names = "--without-node", paramLabel = "ID", split = ",",
        description = "Exclude these nodes, such as one that is known to be down, and note it in the result. " +
            "Comma-separated.")
    private List<Integer> leftOut = List.of();

    @Option(names = "--from-event", paramLabel = "N",
        description = "Check the stores from this eventSeq on. The events are still read from the first, or from a " +
            "checkpoint.")
    private Long firstEventSeq;

    @Option(names = "--to-event", paramLabel = "N", description = "Stop after this eventSeq.")
    private Long lastEventSeq;

    @Option(names = "--surplus", paramLabel = "ROWS",
        description = "Also continue the pass for surplus rows, for about this many rows. Needs --checkpoints.")
    private Long surplusRows;

    @Option(names = "--only-surplus", description = "Do nothing but that pass, from the newest checkpoint.")
    private boolean isOnlySurplus;

    @Option(names = "--scan", description = "Scan the whole tables for each range, to name its surplus rows.")
    private boolean scansEachRange;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "Also write the result in the Prometheus text format.")
    private Path metricsFile;

    @Override
    public Integer call()
    {
        final Deployment deployment = deployment();
        if (deployment instanceof LocalDeployment local)
        {
            local.instance().settings();
            // Fails if the bridge never ran.
            local.bridgeSettings();
            final List<String> command = new ExchangeParts(SourceTree.find(), instance()).verifyCommand(options());
            return run(new ProcessBuilder(command).directory(instance().dir().toFile()));
        }

        final List<String> arguments = new ArrayList<>(List.of(options()));
        arguments.add(deployment.bridgeSettings().toString());
        final List<String> command = new ArrayList<>(
            ToolCommandFactory.settlement(SourceTree.find(), "io.lockstep.settlement.verify.Verify", arguments));
        // Limit the heap, because a tool's default heap would take the memory of the host's services.
        command.add(1, "-Xmx" + System.getenv().getOrDefault("LOCKSTEP_VERIFY_HEAP", "4g"));
        return run(new ProcessBuilder(command));
    }

    private static int run(final ProcessBuilder verifier)
    {
        return Foreground.run("verify", verifier.inheritIO(), TIMEOUT_MS);
    }

    private String[] options()
    {
        final List<String> options = new ArrayList<>();
        if (!leftOut.isEmpty())
        {
            options.addAll(List.of(
                "--without-node", leftOut.stream().map(String::valueOf).collect(Collectors.joining(","))));
        }
        add(options, "--from-event", firstEventSeq);
        add(options, "--to-event", lastEventSeq);
        add(options, "--surplus", surplusRows);
        options.addAll(isOnlySurplus ? List.of("--only-surplus") : List.of());
        options.addAll(scansEachRange ? List.of("--scan") : List.of());
        add(options, "--metrics-file", null == metricsFile ? null : metricsFile.toAbsolutePath());
        return checkpoints.before(options.toArray(String[]::new));
    }

    private static void add(final List<String> options, final String name, final Object value)
    {
        if (null != value)
        {
            options.addAll(List.of(name, value.toString()));
        }
    }
}
