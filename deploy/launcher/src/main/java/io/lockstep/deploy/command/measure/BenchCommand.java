package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The {@code bench} command: starts the named benchmark and passes it the remaining arguments. */
@Command(
    name = "bench",
    description = "Run a benchmark. core: the core against exchange-core. cluster: three nodes against an echo-only " +
        "cluster. settlement: the bridge and the cost of a trade. gateway: the running gateway, or a temporary one, " +
        "against a bare HTTP server. capacity: gateway restarts with many open orders. isolation: one user's latency " +
        "while another floods the gateway. idle: CPU time of the running exchange. latency: JMH percentiles of each " +
        "command. keys: the time to make an API key, among few and among many. " +
        "feed: the time to an order's public message, and the rate to many readers. " +
        "regression: core and cluster against another checkout. Each has its own --help.")
public final class BenchCommand implements Callable<Integer>
{
    private static final String CORE = "core";
    private static final String CLUSTER = "cluster";
    private static final String GATEWAY = "gateway";
    private static final String SETTLEMENT = "settlement";
    private static final String CAPACITY = "capacity";
    private static final String ISOLATION = "isolation";
    private static final String KEYS = "keys";
    private static final String FEED = "feed";
    private static final String IDLE = "idle";
    private static final String LATENCY = "latency";
    private static final String REGRESSION = "regression";
    private static final Set<String> NODES_AND_GATEWAY =
        Set.of(Instance.node(0), Instance.node(1), Instance.node(2), Instance.GATEWAY);
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(24);

    @Mixin
    private InstanceOption instanceOption;

    @Parameters(index = "0", arity = "0..1", paramLabel = "WHAT",
        description =
            "core, cluster, gateway, settlement, capacity, isolation, idle, keys, feed, latency or regression.")
    private String what;

    @Unmatched
    private final List<String> arguments = new ArrayList<>();

    @Spec
    private CommandSpec spec;

    BenchCommand()
    {
    }

    @Override
    public Integer call()
    {
        // After a benchmark's name, --help is passed on to that benchmark.
        if (null == what && arguments.stream().anyMatch(List.of("-h", "--help")::contains))
        {
            spec.commandLine().usage(spec.commandLine().getOut());
            return 0;
        }
        final SourceTree sources = SourceTree.find();
        return switch (null == what ? "" : what)
        {
            case CORE -> run(ToolCommandFactory.comparison(sources, arguments));
            case CLUSTER -> run(ToolCommandFactory.cluster(sources, arguments));
            case GATEWAY -> gateway(sources);
            case SETTLEMENT -> settlement(sources);
            case ISOLATION -> isolation(sources);
            case CAPACITY -> execute(new CapacityBench(sources));
            case KEYS -> execute(new KeysBench(sources));
            case FEED -> execute(new FeedBench(sources));
            case IDLE -> execute(new IdleBench(sources, instanceOption.instance()));
            case LATENCY -> run(ToolCommandFactory.latency(sources, arguments));
            case REGRESSION -> execute(new RegressionBench(sources, BenchCommand::run));
            default -> throw new ParameterException(spec.commandLine(),
                "WHAT: must be one of " + String.join(
                ", ", CORE, CLUSTER, GATEWAY, SETTLEMENT, CAPACITY, ISOLATION, IDLE, KEYS, FEED, LATENCY, REGRESSION));
        };
    }

    private int execute(final Callable<Integer> bench)
    {
        return new CommandLine(bench)
            .setExecutionExceptionHandler(spec.commandLine().getExecutionExceptionHandler())
            .execute(arguments.toArray(String[]::new));
    }

    private static int run(final List<String> command)
    {
        return Foreground.run("bench", new ProcessBuilder(command).inheritIO(), TIMEOUT_MS);
    }

    private int gateway(final SourceTree sources)
    {
        final Instance running = instanceOption.instance();
        if (arguments.stream().anyMatch(List.of("-h", "--help")::contains) ||
            new Supervisor(running.pids(), new Progress(System.err)).livePid(Instance.GATEWAY).isPresent())
        {
            return run(new ExchangeParts(sources, running).gatewayBenchCommand(arguments));
        }
        return runOnOwn(sources, GATEWAY, NODES_AND_GATEWAY, (exchange, instance) ->
        {
            // Without TLS, like the WebSocket API that it is compared with.
            final int fixPort = instance.settings().ports().fixOrderEntry(1);
            exchange.writeSettings(Instance.GATEWAY, "fix.order.entry.port=" + fixPort);
            arguments.add("--fix-port=" + fixPort);
        }, (parts) -> parts.gatewayBenchCommand(arguments));
    }

    /** Always starts a temporary exchange, because the flood would disturb the users of a running one. */
    private int isolation(final SourceTree sources)
    {
        if (arguments.stream().anyMatch(List.of("-h", "--help")::contains))
        {
            return run(new ExchangeParts(sources, instanceOption.instance()).isolationBenchCommand(arguments));
        }
        return runOnOwn(sources, ISOLATION, NODES_AND_GATEWAY, (parts) -> parts.isolationBenchCommand(arguments));
    }

    private int settlement(final SourceTree sources)
    {
        if (arguments.stream().anyMatch(List.of("-h", "--help")::contains))
        {
            return run(ToolCommandFactory.settlementBench(sources, arguments));
        }
        return runOnOwn(sources, SETTLEMENT, Set.of(Instance.KAFKA, Instance.CASSANDRA),
            (parts) -> parts.settlementBenchCommand(arguments));
    }

    private static int runOnOwn(
        final SourceTree sources, final String what, final Set<String> processes,
        final Function<ExchangeParts, List<String>> command)
    {
        return runOnOwn(sources, what, processes, (exchange, instance) -> {}, command);
    }

    private static int runOnOwn(
        final SourceTree sources, final String what, final Set<String> processes,
        final BiConsumer<LocalExchange, Instance> preparation, final Function<ExchangeParts, List<String>> command)
    {
        final Instance instance = new Instance(sources.defaultInstanceDir().resolveSibling("bench-" + what));
        final int[] code = {1};
        new TemporaryExchange(sources, instance).use(
            InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST), (exchange) ->
            {
                System.err.println("starting a temporary exchange");
                preparation.accept(exchange, instance);
                exchange.up(processes);
                code[0] = run(command.apply(new ExchangeParts(sources, instance)));
                return true;
            });
        return code[0];
    }
}
