package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.FaultPlan;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.LocalTopology;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.checker.ClientWorkload;
import io.lockstep.deploy.command.measure.ChaosOptions;
import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.probe.SinkControlClient;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Progress;
import io.lockstep.json.Json;
import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code chaos clients}: the checked clients of every protocol. Each seed has the whole plan. */
final class ClientsPreset extends Preset
{
    private static final int REQUESTS = 50_000;
    private static final int SHORT_REQUESTS = 8_000;
    private static final int REQUESTS_BETWEEN_FAULTS = 500;
    private static final int THINK_TIME_MS = 2_000;
    /**
     * C1 only. The gateway is killed about once a minute and the bridge is nearly idle, so C2 would cost more than it
     * saves.
     */
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    private final FaultPlan plan;

    ClientsPreset(final CommandSpec spec, final ChaosOptions options, final Progress progress)
    {
        super(spec, options, progress);
        plan = plan(FaultPlan.Column.CLIENTS, ChaosFault.CLOCK_SET, ChaosFault.CLOCK_AHEAD, ChaosFault.CLOCK_CORRECTED);
    }

    @Override
    Scenario scenario(final Instance instance, final LocalExchange exchange, final String reasonNotIsolated)
    {
        final Topology topology =
            new LocalTopology(instance, exchange, reasonNotIsolated, "idle=park\n", () -> start(instance, exchange));
        final ReplicaChecker replicas = new ReplicaChecker(topology, progress);
        final int requests = options.isShort() ? SHORT_REQUESTS : REQUESTS;
        final Workload clients = new ClientWorkload(topology, progress, replicas::requireEqual,
            new ClientWorkload.Pace(requests, REQUESTS_BETWEEN_FAULTS, THINK_TIME_MS), true);
        final int seeds = ((ChaosOptions.Clients)options.preset()).seeds();
        final List<List<ChaosFault>> rounds = IntStream.range(0, seeds).boxed()
            .flatMap((i) -> rounds(plan, topology, options.seed() + i).stream()).toList();
        return serial(topology, clients, plan, rounds,
            (round) -> progress.say("faults of seed " + (options.seed() + round * seeds / rounds.size())));
    }

    /**
     * Starts the exchange without a CQL store. The bridge only serves {@code balance.operations}, so its sinks are
     * paused.
     */
    private static void start(final Instance instance, final LocalExchange exchange)
    {
        // A long queue timeout keeps a busy machine from shedding most orders. No JIT warm-up, so that restarts are
        // quick.
        exchange.writeSettings(Instance.GATEWAY,
            "idle=park\ncluster.max.wait.ms=2000\nhttp.rehearsal.orders=0\ncql.contact=");
        exchange.startGatewayWith(QUICK_COMPILER);
        new Credentials().createMissing(instance);
        Endpoints.addFollower(instance);
        instance.setFix(true);
        exchange.setGatewayCount(2);
        exchange.setFeed(true);
        exchange.start(Instance.KAFKA);
        exchange.up(instance.processNames().stream().filter((name) -> name.startsWith(Instance.NODE) ||
            Instance.gatewayNumber(name) > 0 || Instance.FEEDS.contains(name)).collect(Collectors.toSet()));
        final SinkControlClient sinks = new SinkControlClient(instance);
        sinks.give("cql", "pause", "chaos clients");
        exchange.startBridge(QUICK_COMPILER);
        final int port = instance.settings().ports().bridge();
        Await.require(Await.TIMEOUT_MS, () -> "RUNNING".equals(
            Json.asObject(StatusPageClient.get(port, "/status").fields().get("operations")).get("state")),
            () -> "the bridge is not consuming balance.operations; see " + instance.log(Instance.BRIDGE));
        sinks.give("kafka", "pause", "chaos clients");
    }
}
