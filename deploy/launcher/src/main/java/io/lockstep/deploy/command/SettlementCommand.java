package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SinkOrder;
import io.lockstep.deploy.parts.SystemStatus;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import java.io.PrintWriter;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code settlement} command: pauses, resumes, resets or rebuilds the bridge's Kafka and CQL sinks. */
@Command(
    name = "settlement",
    mixinStandardHelpOptions = true,
    description = "Pause a store, resume it, or fill it again from what the nodes have recorded. Trading and the " +
        "other store go on.")
public final class SettlementCommand implements Runnable
{
    private static final String KAFKA = "kafka";
    private static final String CQL = "cql";
    private static final long PAUSED_WITHIN_MS = TimeUnit.SECONDS.toMillis(60);
    private static final long CONNECTED_WITHIN_MS = TimeUnit.SECONDS.toMillis(30);

    /** The bridge's sinks. */
    enum Store
    {
        KAFKA,
        CQL;

        private String word()
        {
            return CQL == this ? SettlementCommand.CQL : SettlementCommand.KAFKA;
        }
    }

    /** Picocli mixin for {@code --yes}, which skips the prompt before an irreversible operation. */
    static final class Confirmation
    {
        @Option(names = "--yes", description = "Do not ask.")
        private boolean given;
    }

    @Spec
    private CommandSpec spec;

    SettlementCommand()
    {
    }

    @Override
    public void run()
    {
        throw new ParameterException(spec.commandLine(),
            "pause, resume, reset, skip, rebuild-db or rebuild-topic?");
    }

    @Command(name = "pause", mixinStandardHelpOptions = true,
        description = "Write nothing to a store until it is resumed, also after a restart of the bridge.")
    int pause(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "kafka|cql") final Store store,
        @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "by an operator",
            description = "Shown in the status. Default: ${DEFAULT-VALUE}") final String reason)
    {
        final Instance instance = existing(instanceOption);
        new SinkOrder(instance).give(store.word(), "pause", reason);
        final boolean paused = Await.until(PAUSED_WITHIN_MS, () -> note(instance, store.word()).startsWith("PAUSED"));
        report(instance, store.word(), paused);
        return paused ? 0 : 1;
    }

    @Command(name = "resume", mixinStandardHelpOptions = true,
        description = "Go on after a pause, or after a halt whose cause is gone.")
    int resume(
        @Mixin final InstanceOption instanceOption, @Parameters(paramLabel = "kafka|cql") final Store store)
    {
        return order(existing(instanceOption), store.word(), "resume", "");
    }

    @Command(name = "reset", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Write again all rows that follow an event, such as after an old backup was restored. Rows " +
            "that are there stay the same.")
    int reset(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "cql") final Store store,
        @Option(names = "--to-seq", paramLabel = "N", required = true,
            description = "Number of the last event whose rows are all there; 0 for none.") final long eventSeq,
        @Mixin final Confirmation confirmation)
    {
        if (Store.CQL != store)
        {
            throw new ParameterException(spec.commandLine(),
                "a topic cannot be written again from its middle; use rebuild-topic");
        }
        if (eventSeq < 0)
        {
            throw new ParameterException(spec.commandLine(), "--to-seq must be 0 or more but is: " + eventSeq);
        }
        final Instance instance = existing(instanceOption);
        requireYes(confirmation, "write all rows after event " + eventSeq + " again");
        new SinkOrder(instance).give(CQL, "reset", Long.toString(eventSeq));
        spec.commandLine().getOut().println(
            "ordered; this shows how far it has come: " + instance.command("status"));
        return 0;
    }

    @Command(name = "skip", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Leave out the one event at which a store has halted. A record with the reason stays, and " +
            "verify reports what is missing.")
    int skip(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "kafka|cql") final Store store,
        @Option(names = "--seq", paramLabel = "N", required = true,
            description = "Number of the event, as the status tells it.") final long eventSeq,
        @Option(names = "--reason", paramLabel = "TEXT", required = true) final String reason,
        @Mixin final Confirmation confirmation)
    {
        final Instance instance = existing(instanceOption);
        final String note = note(instance, store.word());
        if (!note.startsWith("HALTED event " + eventSeq + " ") && !note.startsWith("HALTED event " + eventSeq + ":"))
        {
            throw new ParameterException(spec.commandLine(),
                store.word() + " has not halted at event " + eventSeq + ": " + note);
        }
        if (reason.isBlank() || reason.indexOf('\n') >= 0)
        {
            throw new ParameterException(spec.commandLine(), "--reason must be one line of text");
        }
        requireYes(confirmation, "leave event " + eventSeq + " out of " + store.word() + " for good");
        return order(instance, store.word(), "skip", eventSeq + " " + reason.strip());
    }

    @Command(name = "rebuild-db", mixinStandardHelpOptions = true,
        description = "Drop the bridge's tables and fill them again from the first event on.")
    int rebuildDb(@Mixin final InstanceOption instanceOption, @Mixin final Confirmation confirmation)
    {
        final Instance instance = existing(instanceOption);
        requireYes(confirmation, "drop the tables of " + instance.dir() + " and fill them again");
        return order(instance, CQL, "rebuild", "");
    }

    @Command(name = "rebuild-topic", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Delete topics and fill them again from the first event on. Consumers begin anew.")
    int rebuildTopic(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "TOPIC", arity = "0..*",
            description = "engine.outputs, balance.events or reference.data. Default: all three")
        final List<String> topics,
        @Mixin final Confirmation confirmation)
    {
        final Instance instance = existing(instanceOption);
        final List<String> all = List.of("engine.outputs", "balance.events", "reference.data");
        final List<String> wanted = null == topics || topics.isEmpty() ? all : topics;
        for (final String topic : wanted)
        {
            if (!all.contains(topic))
            {
                throw new ParameterException(spec.commandLine(),
                    topic + " is not filled from events; there are " + String.join(", ", all));
            }
        }
        requireYes(confirmation, "delete " + String.join(", ", wanted) + " and fill them again");
        return order(instance, KAFKA, "rebuild", String.join(" ", wanted));
    }

    private static Instance existing(final InstanceOption instanceOption)
    {
        final Instance instance = instanceOption.instance();
        instance.settings();
        return instance;
    }

    private void requireYes(final Confirmation confirmation, final String what)
    {
        if (confirmation.given)
        {
            return;
        }
        final PrintWriter out = spec.commandLine().getOut();
        out.println("This will " + what + ". Type yes to go on:");
        out.flush();
        final Scanner in = new Scanner(System.in);
        if (!in.hasNextLine() || !"yes".equals(in.nextLine().strip()))
        {
            throw new ParameterException(spec.commandLine(), "nothing was done; --yes does it without asking");
        }
    }

    private int order(final Instance instance, final String sink, final String order, final String text)
    {
        final SinkOrder orders = new SinkOrder(instance);
        orders.give(sink, order, text);
        final boolean isDone = orders.isDone(sink, order);
        if (isDone)
        {
            // Until the bridge has reconnected to the store, its status still shows the state before the request.
            Await.until(CONNECTED_WITHIN_MS, () -> note(instance, sink).startsWith("RUNNING"));
        }
        return exitCode(isDone, report(instance, sink, isDone));
    }

    private String report(final Instance instance, final String sink, final boolean done)
    {
        final PrintWriter out = spec.commandLine().getOut();
        final String note = done ? note(instance, sink) : "";
        out.println(done ? sink + ": " + note :
            "the bridge has not done it yet; the order stays until it does (see: " + instance.command("status") + ")");
        out.flush();
        return note;
    }

    /** A request fails if the sink has halted: the store may reject it, or the original cause may persist. */
    static int exitCode(final boolean done, final String note)
    {
        return done && !note.startsWith("HALTED") ? 0 : 1;
    }

    private static String note(final Instance instance, final String sink)
    {
        return new SystemStatus(instance, new Supervisor(instance.pids(), new Progress(System.out))).hops().stream()
            .filter((hop) -> sink.equals(hop.name())).map(SystemStatus.Hop::note).findFirst()
            .orElse("the bridge does not answer");
    }
}
