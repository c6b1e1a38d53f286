package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.BridgeOption;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.command.RunsOnHost.Choice;
import io.lockstep.deploy.hosts.LocalDeployment;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.SinkControlClient;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.json.Json;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.status.BridgeStatus;
import io.lockstep.status.BridgeStatus.Stage;
import io.lockstep.status.BridgeStatus.State;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The {@code settlement} command: pauses, resumes, resets or rebuilds the bridge's Kafka and CQL sinks. */
@Command(
    name = "settlement",
    description = "Pause or resume writes to a store, or rebuild it from the nodes' recorded events. Trading and the " +
        "other store are unaffected.")
public final class SettlementCommand extends BaseCommand
{
    private static final String KAFKA = "kafka";
    private static final String CQL = "cql";
    private static final String CONTROL_FILES = "the bridge takes requests as files in its journal.dir";
    private static final long MAX_SHARDS = 64;
    private static final long BRIDGE_PORT = 3011;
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

    /** A bridge on this machine. */
    private record Bridge(String name, SinkControlClient requests, Endpoint status, String statusCommand, int shards)
    {
        static Bridge of(final BridgeOption option)
        {
            if (option.deployment() instanceof LocalDeployment local)
            {
                final Instance instance = local.instance();
                final Path file = instance.config("bridge.properties");
                return new Bridge(instance.dir().toString(), new SinkControlClient(instance),
                    new Endpoint("127.0.0.1", instance.settings().ports().bridge()), option.statusCommand(),
                    Files.exists(file) ? shardsOf(new ProcessProperties(file)) : 1);
            }
            final ProcessProperties settings = new ProcessProperties(option.file());
            final Path journal = settings.get("journal.dir", Rule.path());
            final String host = settings.find("http.host", Rule.host()).filter((bound) -> !"0.0.0.0".equals(bound))
                .orElse("127.0.0.1");
            final long port = settings.find("http.port", Rule.number(0, 65_535, "")).orElse(BRIDGE_PORT);
            return new Bridge(settings.file().toString(),
                new SinkControlClient(settings.requireOwn("journal.dir", journal.toAbsolutePath())),
                new Endpoint(host, (int)port), option.statusCommand(), shardsOf(settings));
        }

        private static int shardsOf(final ProcessProperties settings)
        {
            return settings.find("cql.ranges", Rule.number(1, MAX_SHARDS, "shards")).orElse(1L).intValue();
        }

        /** @param sink may end in a dot and a group of tables. */
        Stage stage(final String sink)
        {
            final int dot = sink.indexOf('.');
            return new BridgeStatus(dot < 0 ? page() : groups(sink.substring(0, dot))).stage(sink.substring(dot + 1));
        }

        /** Returns the sink's groups of tables by name, or none while it is closed. */
        Map<String, Object> groups(final String sink)
        {
            return Json.asObject(Json.asObject(page().get(sink)).get("tables"));
        }

        private Map<String, Object> page()
        {
            return StatusPageClient.get(status.host(), status.port(), "/status").fields();
        }
    }

    /** Picocli mixin for {@code --yes}, which skips the prompt before an irreversible operation. */
    static final class Confirmation
    {
        @Option(names = "--yes", description = "Skip the confirmation prompt.")
        private boolean given;
    }

    /** Picocli mixin for {@code --shard}. */
    static final class Shard
    {
        @Option(names = "--shard", paramLabel = "N", description = "Only this shard of cql, from 1. Default: all")
        private Integer number;
    }

    /** Picocli mixin for {@code --tables}. */
    static final class Tables
    {
        @Option(names = "--tables", paramLabel = "GROUP",
            description = "Only this group of cql's tables, such as orders, ledger or statistics. Default: the store")
        private String group;
    }

    @Command(name = "pause", mixinStandardHelpOptions = true,
        description = "Stop writing to a store until it is resumed. The pause survives restarts of the bridge.")
    @RunsOnHost(role = Role.BRIDGE, reason = CONTROL_FILES, choice = Choice.EACH, writesData = true)
    int pause(
        @Mixin final BridgeOption option,
        @Parameters(paramLabel = "kafka|cql") final Store store,
        @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "by an operator",
            description = "Shown in the status. Default: ${DEFAULT-VALUE}") final String reason,
        @Mixin final Shard shard,
        @Mixin final Tables tables)
    {
        final Bridge bridge = Bridge.of(option);
        final List<String> sinks = sinks(bridge, store, shard, tables);
        sinks.forEach((sink) -> bridge.requests.give(sink, "pause", reason));
        final Predicate<String> isPaused = (sink) -> State.PAUSED == bridge.stage(sink).state();
        final boolean paused = Await.until(PAUSED_WITHIN_MS, () -> sinks.stream().allMatch(isPaused));
        sinks.forEach((sink) -> report(bridge, sink, paused || isPaused.test(sink)));
        return paused ? 0 : 1;
    }

    @Command(name = "resume", mixinStandardHelpOptions = true,
        description = "Resume after a pause, or after a halt whose cause is fixed.")
    @RunsOnHost(role = Role.BRIDGE, reason = CONTROL_FILES, choice = Choice.EACH, writesData = true)
    int resume(
        @Mixin final BridgeOption option, @Parameters(paramLabel = "kafka|cql") final Store store,
        @Mixin final Shard shard, @Mixin final Tables tables)
    {
        final Bridge bridge = Bridge.of(option);
        return order(bridge, sinks(bridge, store, shard, tables), "resume", "");
    }

    @Command(name = "reset", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Rewrite all rows after an event, for example after restoring an old database backup. The " +
            "writes are idempotent.")
    @RunsOnHost(role = Role.BRIDGE, reason = CONTROL_FILES, choice = Choice.WRITERS, writesData = true)
    int reset(
        @Mixin final BridgeOption option,
        @Parameters(paramLabel = "cql") final Store store,
        @Option(names = "--to-seq", paramLabel = "N", required = true,
            description = "The last eventSeq whose rows are complete; 0 for none.") final long eventSeq,
        @Mixin final Shard shard,
        @Mixin final Tables tables,
        @Mixin final Confirmation confirmation)
    {
        require(Store.CQL == store, "a topic cannot be rewritten from an offset; use rebuild-topic");
        require(eventSeq >= 0, "--to-seq: must be at least 0, not " + eventSeq);
        require(null == tables.group || 0 == eventSeq, "--tables: needs --to-seq 0");
        require(!"reference".equals(tables.group), "--tables: reference is rewritten only with all other tables");
        final Bridge bridge = Bridge.of(option);
        final List<String> sinks = sinks(bridge, store, shard);
        // A standby bridge would keep the request until it takes over.
        final List<String> others = sinks.stream()
            .filter((sink) -> sinks.size() > 1 && State.STANDBY == bridge.stage(sink).state()).toList();
        require(others.size() < sinks.size(), "this bridge writes no shard; run this command on those that do");
        final List<String> own =
            withTables(bridge, sinks.stream().filter((sink) -> !others.contains(sink)).toList(), tables);
        requireYes(confirmation, null == tables.group ? "write all rows after event " + eventSeq + " again" :
            "fill " + tables.group + " from the first event, and delay its new rows until it has caught up");
        own.forEach((sink) -> bridge.requests.give(sink, "reset", Long.toString(eventSeq)));
        others.forEach((sink) -> out().println(sink + ": another bridge writes it, and needs this command too"));
        out().println(
            "reset requested; follow its progress with: " + bridge.statusCommand);
        return 0;
    }

    @Command(name = "skip", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Skip the event at which a store has halted. The reason is recorded, and verify reports the " +
            "missing data.")
    @RunsOnHost(role = Role.BRIDGE, reason = CONTROL_FILES, choice = Choice.HALTED, writesData = true)
    int skip(
        @Mixin final BridgeOption option,
        @Parameters(paramLabel = "kafka|cql") final Store store,
        @Option(names = "--seq", paramLabel = "N", required = true,
            description = "The eventSeq, as shown by status.") final long eventSeq,
        @Option(names = "--reason", paramLabel = "TEXT", required = true) final String reason,
        @Mixin final Shard shard,
        @Mixin final Confirmation confirmation)
    {
        final Bridge bridge = Bridge.of(option);
        final List<String> sinks = sinks(bridge, store, shard);
        final List<String> halted = sinks.stream().filter((sink) -> bridge.stage(sink).isHaltedAt(eventSeq)).toList();
        if (halted.isEmpty())
        {
            throw usageError(sinks.stream()
                .map((sink) -> sink + " has not halted at event " + eventSeq + ": " + note(bridge.stage(sink)))
                .collect(Collectors.joining("; ")));
        }
        require(!reason.isBlank() && reason.indexOf('\n') < 0, "--reason must be one line of text");
        requireYes(confirmation, "leave event " + eventSeq + " out of " + String.join(", ", halted) + " permanently");
        return order(bridge, halted, "skip", eventSeq + " " + reason.strip());
    }

    @Command(name = "rebuild-db", mixinStandardHelpOptions = true,
        description = "Drop the bridge's tables and rebuild them from the first event.")
    @RunsOnHost(role = Role.BRIDGE, reason = CONTROL_FILES, choice = Choice.CQL_WRITER, writesData = true)
    int rebuildDb(@Mixin final BridgeOption option, @Mixin final Confirmation confirmation)
    {
        final Bridge bridge = Bridge.of(option);
        requireYes(confirmation, "drop the tables of " + bridge.name + " and rebuild them");
        // Only the first shard gets the request, because it drops the tables of all shards.
        return order(bridge, List.of(CQL), "rebuild", "");
    }

    @Command(name = "rebuild-topic", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Delete topics and rebuild them from the first event. Consumers must start over.")
    @RunsOnHost(role = Role.BRIDGE, reason = CONTROL_FILES, choice = Choice.KAFKA_WRITER, writesData = true)
    int rebuildTopic(
        @Mixin final BridgeOption option,
        @Parameters(paramLabel = "TOPIC", arity = "0..*",
            description = "engine.outputs, balance.events or reference.data. Default: all three")
        final List<String> topics,
        @Option(names = "--recent",
            description = "Begin all three topics at the event that this bridge saves each hour, not at the first.")
        final boolean isRecent,
        @Mixin final Confirmation confirmation)
    {
        require(!isRecent || null == topics, "--recent: rebuilds all three topics, so it takes no TOPIC");
        final Bridge bridge = Bridge.of(option);
        final List<String> all = List.of("engine.outputs", "balance.events", "reference.data");
        final List<String> wanted = null == topics || topics.isEmpty() ? all : topics;
        for (final String topic : wanted)
        {
            require(all.contains(topic),
                topic + " cannot be rebuilt from events; expected one of " + String.join(", ", all));
        }
        requireYes(confirmation, "delete " + String.join(", ", wanted) + " and rebuild them");
        return order(bridge, List.of(KAFKA), "rebuild", isRecent ? "recent" : String.join(" ", wanted));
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

    private List<String> sinks(final Bridge bridge, final Store store, final Shard shard, final Tables tables)
    {
        require(null == tables.group || Store.CQL == store, "--tables: only cql has tables");
        return withTables(bridge, sinks(bridge, store, shard), tables);
    }

    private List<String> withTables(final Bridge bridge, final List<String> sinks, final Tables tables)
    {
        if (null == tables.group)
        {
            return sinks;
        }
        for (final String sink : sinks)
        {
            final Map<String, Object> groups = bridge.groups(sink);
            require(!groups.isEmpty(), "--tables: " + sink + " reports no groups: " + note(bridge.stage(sink)));
            require(groups.containsKey(tables.group),
                "--tables: must be one of " + String.join(", ", groups.keySet()) + ", not " + tables.group);
        }
        return sinks.stream().map((sink) -> sink + "." + tables.group).toList();
    }

    private List<String> sinks(final Bridge bridge, final Store store, final Shard shard)
    {
        if (null == shard.number)
        {
            return Store.KAFKA == store ? List.of(KAFKA) :
                IntStream.rangeClosed(1, bridge.shards).mapToObj(BridgeStatus::cqlShard).toList();
        }
        require(Store.CQL == store, "--shard: only cql has shards");
        require(shard.number >= 1 && shard.number <= bridge.shards,
            "--shard: must be from 1 to " + bridge.shards + ", not " + shard.number);
        return List.of(BridgeStatus.cqlShard(shard.number));
    }

    private int order(final Bridge bridge, final List<String> sinks, final String order, final String text)
    {
        final SinkControlClient orders = bridge.requests;
        sinks.forEach((sink) -> orders.give(sink, order, text));
        if (sinks.stream().allMatch((sink) -> orders.isDone(sink, order)))
        {
            // Until the bridge has reconnected to the store, its status still shows the state before the request.
            Await.until(CONNECTED_WITHIN_MS, () -> sinks.stream().allMatch((sink) -> bridge.stage(sink).isServed()));
        }
        int exitCode = 0;
        for (final String sink : sinks)
        {
            final boolean isDone = !orders.isPending(sink, order);
            exitCode = Math.max(exitCode, exitCode(isDone, report(bridge, sink, isDone)));
        }
        return exitCode;
    }

    private State report(final Bridge bridge, final String sink, final boolean done)
    {
        final PrintWriter out = out();
        final Stage stage = bridge.stage(sink);
        out.println(done ? sink + ": " + note(stage) :
            "the request stays pending until the bridge carries it out (see: " + bridge.statusCommand + ")");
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

    private static String note(final Stage stage)
    {
        return State.UNKNOWN == stage.state() ?
            "the bridge does not respond" : (stage.state() + " " + stage.error()).strip();
    }
}
