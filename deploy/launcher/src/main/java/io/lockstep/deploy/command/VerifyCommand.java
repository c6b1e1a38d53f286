package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code verify} command: runs the verifier on the nodes' events, Kafka and the database, and returns its exit
 * code.
 */
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description = "Check recorded events, Kafka and the database against each other: no gap, hash chain, " +
        "conservation, every column of every table, every record of every topic. Exits with 1 on a difference or a " +
        "missing node, and with 2 when a store or all nodes cannot be read.")
public final class VerifyCommand implements Callable<Integer>
{
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(24);

    @Mixin
    private InstanceOption instanceOption;

    @Option(
        names = "--without-node", paramLabel = "ID", split = ",",
        description = "Leave out this node, such as one that is known to be down, and say so in the result. Several: " +
            "1,2.")
    private List<Integer> leftOut = List.of();

    @Option(names = "--from-event", paramLabel = "N",
        description = "Ask the stores for events from this one on only. The nodes are read from their first event.")
    private Long firstEventSeq;

    @Option(names = "--to-event", paramLabel = "N", description = "Read no further than this event.")
    private Long lastEventSeq;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "Write the result as metrics too, in the text format of Prometheus.")
    private Path metricsFile;

    VerifyCommand()
    {
    }

    @Override
    public Integer call()
    {
        final Instance instance = instanceOption.instance();
        instance.settings();
        if (!Files.exists(instance.config("bridge.properties")))
        {
            throw new CommandFailure("the bridge never ran in " + instance.dir() +
                "; start everything first: " + instance.command("up"));
        }
        final ExchangeParts parts = new ExchangeParts(SourceTree.find(), instance);
        return Foreground.run("verify", new ProcessBuilder(parts.verifyCommand(options()))
            .directory(instance.dir().toFile())
            .inheritIO(), TIMEOUT_MS);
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
        add(options, "--metrics-file", null == metricsFile ? null : metricsFile.toAbsolutePath());
        return options.toArray(String[]::new);
    }

    private static void add(final List<String> options, final String name, final Object value)
    {
        if (null != value)
        {
            options.addAll(List.of(name, value.toString()));
        }
    }
}
