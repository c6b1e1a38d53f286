package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SinkControlClient;
import io.lockstep.deploy.parts.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.status.BridgeStatus;
import io.lockstep.status.BridgeStatus.Stage;
import io.lockstep.status.BridgeStatus.State;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;

/** The {@code settlement} command: pauses, resumes, resets or rebuilds the bridge's Kafka and CQL sinks. */
@Command(
    name = "settlement",
    description = "Pause or resume writes to a store, or rebuild it from the nodes' recorded events. Trading and the " +
        "other store are unaffected.")
public final class SettlementCommand extends BaseCommand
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
        @Option(names = "--yes", description = "Skip the confirmation prompt.")
        private boolean given;
    }

    @Command(name = "pause", mixinStandardHelpOptions = true,
        description = "Stop writing to a store until it is resumed. The pause survives restarts of the bridge.")
    int pause(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "kafka|cql") final Store store,
        @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "by an operator",
            description = "Shown in the status. Default: ${DEFAULT-VALUE}") final String reason)
    {
        final Instance instance = existing(instanceOption);
        new SinkControlClient(instance).give(store.word(), "pause", reason);
        final boolean paused =
            Await.until(PAUSED_WITHIN_MS, () -> State.PAUSED == stage(instance, store.word()).state());
        report(instance, store.word(), paused);
        return paused ? 0 : 1;
    }

    @Command(name = "resume", mixinStandardHelpOptions = true,
        description = "Resume after a pause, or after a halt whose cause is fixed.")
    int resume(
        @Mixin final InstanceOption instanceOption, @Parameters(paramLabel = "kafka|cql") final Store store)
    {
        return order(existing(instanceOption), store.word(), "resume", "");
    }

    @Command(name = "reset", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Rewrite all rows after an event, for example after restoring an old database backup. The " +
            "writes are idempotent.")
    int reset(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "cql") final Store store,
        @Option(names = "--to-seq", paramLabel = "N", required = true,
            description = "The last eventSeq whose rows are complete; 0 for none.") final long eventSeq,
        @Mixin final Confirmation confirmation)
    {
        require(Store.CQL == store, "a topic cannot be rewritten from an offset; use rebuild-topic");
        require(eventSeq >= 0, "--to-seq: must be at least 0, not " + eventSeq);
        final Instance instance = existing(instanceOption);
        requireYes(confirmation, "write all rows after event " + eventSeq + " again");
        new SinkControlClient(instance).give(CQL, "reset", Long.toString(eventSeq));
        out().println(
            "reset requested; follow its progress with: " + instance.command("status"));
        return 0;
    }

    @Command(name = "skip", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Skip the event at which a store has halted. The reason is recorded, and verify reports the " +
            "missing data.")
    int skip(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "kafka|cql") final Store store,
        @Option(names = "--seq", paramLabel = "N", required = true,
            description = "The eventSeq, as shown by status.") final long eventSeq,
        @Option(names = "--reason", paramLabel = "TEXT", required = true) final String reason,
        @Mixin final Confirmation confirmation)
    {
        final Instance instance = existing(instanceOption);
        final Stage stage = stage(instance, store.word());
        require(stage.isHaltedAt(eventSeq), store.word() + " has not halted at event " + eventSeq + ": " + note(stage));
        require(!reason.isBlank() && reason.indexOf('\n') < 0, "--reason must be one line of text");
        requireYes(confirmation, "leave event " + eventSeq + " out of " + store.word() + " permanently");
        return order(instance, store.word(), "skip", eventSeq + " " + reason.strip());
    }

    @Command(name = "rebuild-db", mixinStandardHelpOptions = true,
        description = "Drop the bridge's tables and rebuild them from the first event.")
    int rebuildDb(@Mixin final InstanceOption instanceOption, @Mixin final Confirmation confirmation)
    {
        final Instance instance = existing(instanceOption);
        requireYes(confirmation, "drop the tables of " + instance.dir() + " and rebuild them");
        return order(instance, CQL, "rebuild", "");
    }

    @Command(name = "rebuild-topic", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Delete topics and rebuild them from the first event. Consumers must start over.")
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
            require(all.contains(topic),
                topic + " cannot be rebuilt from events; expected one of " + String.join(", ", all));
        }
        requireYes(confirmation, "delete " + String.join(", ", wanted) + " and rebuild them");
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
        final PrintWriter out = out();
        out.println("This will " + what + ". Type yes to continue:");
        out.flush();
        final Scanner in = new Scanner(System.in);
        require(in.hasNextLine() && "yes".equals(in.nextLine().strip()),
            "not confirmed, so nothing was done; --yes skips the prompt");
    }

    private int order(final Instance instance, final String sink, final String order, final String text)
    {
        final SinkControlClient orders = new SinkControlClient(instance);
        orders.give(sink, order, text);
        final boolean isDone = orders.isDone(sink, order);
        if (isDone)
        {
            // Until the bridge has reconnected to the store, its status still shows the state before the request.
            Await.until(CONNECTED_WITHIN_MS, () -> State.RUNNING == stage(instance, sink).state());
        }
        return exitCode(isDone, report(instance, sink, isDone));
    }

    private State report(final Instance instance, final String sink, final boolean done)
    {
        final PrintWriter out = out();
        final Stage stage = stage(instance, sink);
        out.println(done ? sink + ": " + note(stage) :
            "the request stays pending until the bridge carries it out (see: " + instance.command("status") + ")");
        out.flush();
        return stage.state();
    }

    /**
     * A request counts as failed if the sink is halted afterwards: the store may have rejected the request, or the
     * cause of an earlier halt may persist.
     */
    static int exitCode(final boolean done, final State state)
    {
        return done && State.HALTED != state ? 0 : 1;
    }

    private static Stage stage(final Instance instance, final String sink)
    {
        return new BridgeStatus(StatusPageClient.get(instance.settings().ports().bridge(), "/status").fields())
            .stage(sink);
    }

    private static String note(final Stage stage)
    {
        return State.UNKNOWN == stage.state() ?
            "the bridge does not respond" : (stage.state() + " " + stage.error()).strip();
    }
}
