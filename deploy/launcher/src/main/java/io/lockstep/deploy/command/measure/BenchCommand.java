package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Unmatched;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The {@code bench} command. Each benchmark is a subcommand. */
@Command(
    name = "bench",
    description = "Run a benchmark of the core, the cluster, the gateway, the feed or the bridge.",
    preprocessor = BenchCommand.NameFirst.class,
    subcommands = {
        BenchCommand.Core.class, BenchCommand.Latency.class, BenchCommand.Cluster.class, BenchCommand.Gateway.class,
        BenchCommand.Isolation.class, BenchCommand.Settlement.class, RegressionBench.class})
public final class BenchCommand extends BaseCommand
{
    private static final Set<String> NODES_AND_GATEWAY =
        Set.of(Instance.node(0), Instance.node(1), Instance.node(2), Instance.GATEWAY);
    private static final BiConsumer<LocalExchange, Instance> AS_IT_IS = (exchange, instance) -> {};
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(24);

    /** The options of {@code bench capacity}. */
    public record CapacityOptions(int orders, int accounts, int markets, boolean isWithoutSnapshot)
    {
    }

    /** The options of {@code bench idle}. */
    public record IdleOptions(int durationS, int rate, Instance instance)
    {
    }

    /** The options of {@code bench keys}. */
    public record KeysOptions(List<Integer> sizes, int samples)
    {
    }

    /** The options of {@code bench feed}. */
    public record FeedOptions(int seconds, List<Integer> readerCounts, List<Profile> profiles)
    {
    }

    /** Moves the benchmark's name to the front, because its options may also precede it. */
    static final class NameFirst implements IParameterPreprocessor
    {
        @Override
        public boolean preprocess(
            final Stack<String> arguments, final CommandSpec bench, final ArgSpec none, final Map<String, Object> info)
        {
            // The first argument is on top.
            for (int i = arguments.size() - 1; i >= 0; i -= "--dir".equals(arguments.get(i)) ? 2 : 1)
            {
                if (bench.subcommands().containsKey(arguments.get(i)))
                {
                    arguments.push(arguments.remove(i));
                    break;
                }
            }
            return false;
        }
    }

    @Option(names = "--dir", paramLabel = "DIR", scope = ScopeType.INHERIT,
        description = "The instance that gateway and idle measure. Default: deploy/target/run")
    private Path dir;

    @Command(name = "capacity", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start a temporary exchange and fill it with open orders over SBE. Then trade over HTTP while " +
            "the gateway saves its read model, after a restart from that file, and after a restart from a node's " +
            "snapshot. LOCKSTEP_NODE_HEAP and LOCKSTEP_GATEWAY_HEAP set the heap sizes.",
        footer = {"", "Exit codes: 0 no order was unanswered or lost, 1 otherwise, 2 usage error."})
    int capacity(
        @Option(names = "--orders", paramLabel = "N", defaultValue = "1000000",
            description = "Open orders. Default: ${DEFAULT-VALUE}")
        final int orders,
        @Option(names = "--accounts", paramLabel = "N", defaultValue = "100000",
            description = "Accounts that own the orders, each with one balance and one market. Default: " +
                "${DEFAULT-VALUE}")
        final int accounts,
        @Option(names = "--markets", paramLabel = "N", defaultValue = "20",
            description = "Markets, each with up to 1,000 price levels. Default: ${DEFAULT-VALUE}")
        final int markets,
        @Option(names = "--no-snapshot", description = "Skip the nodes' snapshots and the gateway's restart from one.")
        final boolean isWithoutSnapshot)
    {
        return load("CapacityBench", new CapacityOptions(orders, accounts, markets, isWithoutSnapshot));
    }

    @Command(name = "idle", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Print the CPU time of each process of the running exchange, idle and under load, and the " +
            "latency at one order per second, when idle threads are parked. It sends real orders, as load does. With " +
            "--dir it can measure an exchange started from another checkout.")
    int idle(
        @Option(names = "--duration", paramLabel = "S", defaultValue = "30",
            description = "Duration of each of the four phases, in seconds. Default: ${DEFAULT-VALUE}")
        final int durationS,
        @Option(names = "--rate", paramLabel = "N", defaultValue = "1000",
            description = "Orders per second under load, over SBE. Default: ${DEFAULT-VALUE}")
        final int rate)
    {
        return load("IdleBench", new IdleOptions(durationS, rate, instance()));
    }

    @Command(name = "keys", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start a temporary exchange, and time the creation of API keys over HTTP, one after another, " +
            "at each number of keys. The keys in between are stored over SBE, with random bytes as long as a sealed " +
            "key. A million keys take 8 GB of disk.")
    int keys(
        @Option(names = "--keys", paramLabel = "N", split = ",", defaultValue = "1000,1000000",
            description = "The numbers of keys at which to measure. Default: ${DEFAULT-VALUE}")
        final List<Integer> sizes,
        @Option(names = "--samples", paramLabel = "N", defaultValue = "500",
            description = "Keys to create for each measurement, and for the warm-up. Default: ${DEFAULT-VALUE}")
        final int samples)
    {
        return load("KeysBench", new KeysOptions(sizes, samples));
    }

    @Command(name = "feed", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start three nodes and one feed. Time orders, one at a time, to their private report and to " +
            "their public message. Then count the messages a second that all readers keep up with.")
    int feed(
        @Option(names = "--seconds", paramLabel = "N", defaultValue = "10",
            description = "Duration of each measurement, and of the warm-up. Default: ${DEFAULT-VALUE}")
        final int seconds,
        @Option(names = "--readers", paramLabel = "N", split = ",", defaultValue = "1,20",
            description = "The numbers of readers at which to measure the rate. Default: ${DEFAULT-VALUE}")
        final List<Integer> readerCounts,
        @Option(names = "--profile", paramLabel = "durable|fast", split = ",", defaultValue = "durable,fast",
            description = "The nodes' profiles. Default: both, in turn")
        final List<Profile> profiles)
    {
        return load("FeedBench", new FeedOptions(seconds, readerCounts, profiles));
    }

    /** A benchmark with a JVM of its own, which parses the arguments and answers {@code --help}. */
    private abstract static class Forwarder implements Callable<Integer>
    {
        @ParentCommand
        BenchCommand bench;

        @Unmatched
        final List<String> arguments = new ArrayList<>();

        boolean asksForHelp()
        {
            return arguments.contains("-h") || arguments.contains("--help");
        }
    }

    @Command(name = "core", description = "Compare the core with exchange-core.")
    static final class Core extends Forwarder
    {
        @Override
        public Integer call()
        {
            return run(ToolCommandFactory.comparison(SourceTree.find(), arguments));
        }
    }

    @Command(name = "cluster", description = "Compare three nodes with an echo-only cluster.")
    static final class Cluster extends Forwarder
    {
        @Override
        public Integer call()
        {
            return run(ToolCommandFactory.cluster(SourceTree.find(), arguments));
        }
    }

    @Command(name = "latency", description = "Measure the percentiles of each command with JMH.")
    static final class Latency extends Forwarder
    {
        @Override
        public Integer call()
        {
            return run(ToolCommandFactory.latency(SourceTree.find(), arguments));
        }
    }

    @Command(name = "gateway",
        description = "Compare the running gateway, or a temporary one, with a bare HTTP server.")
    static final class Gateway extends Forwarder
    {
        @Override
        public Integer call()
        {
            final Instance running = bench.instance();
            if (asksForHelp() ||
                new Supervisor(running.pids(), new Progress(System.err)).livePid(Instance.GATEWAY).isPresent())
            {
                return run(new ExchangeParts(SourceTree.find(), running).gatewayBenchCommand(arguments));
            }
            return runOnOwn("gateway", NODES_AND_GATEWAY, (exchange, instance) ->
            {
                // Without TLS, like the WebSocket API that it is compared with.
                final int fixPort = instance.settings().ports().fixOrderEntry(1);
                exchange.writeSettings(Instance.GATEWAY, "fix.order.entry.port=" + fixPort);
                arguments.add("--fix-port=" + fixPort);
            }, (parts) -> parts.gatewayBenchCommand(arguments));
        }
    }

    @Command(name = "isolation", description = "Measure one user's latency while another floods the gateway.")
    static final class Isolation extends Forwarder
    {
        /** For {@code bench regression}, which starts the exchanges itself. */
        @Option(names = "--running", hidden = true)
        private boolean isOnRunning;

        @Override
        public Integer call()
        {
            // A temporary exchange, because the flood would disturb the users of a running one.
            return asksForHelp() || isOnRunning ?
                run(new ExchangeParts(SourceTree.find(), bench.instance()).isolationBenchCommand(arguments)) :
                runOnOwn("isolation", NODES_AND_GATEWAY, AS_IT_IS, (parts) -> parts.isolationBenchCommand(arguments));
        }
    }

    @Command(name = "settlement", description = "Measure the bridge, and the cost of a trade.")
    static final class Settlement extends Forwarder
    {
        /** The benchmark's own help describes it. */
        @Option(names = "--cql-nodes", hidden = true)
        private int cqlNodes = 1;

        @Override
        public Integer call()
        {
            if (asksForHelp())
            {
                return run(ToolCommandFactory.settlementBench(SourceTree.find(), arguments));
            }
            if (1 != cqlNodes && StoreLayout.REPLICAS != cqlNodes)
            {
                throw new ParameterException(bench.spec.commandLine(), "--cql-nodes: must be 1 or 3, not " + cqlNodes);
            }
            final StoreLayout stores = new StoreLayout(1, cqlNodes);
            final List<String> servers = stores.isSecured() ? stores.processes(Instance.CASSANDRA) : stores.processes();
            return runOnOwn("settlement", stores, Set.copyOf(servers), (exchange, instance) ->
            {
                exchange.writeSettings(Instance.BRIDGE, bridgeSettings(stores, instance));
                exchange.up(Set.copyOf(servers));
                arguments.add("--cql-nodes=" + cqlNodes);
                servers.forEach((server) -> arguments.add((Instance.KAFKA.equals(server) ? "--kafka-pid=" :
                    "--cql-pid=") + exchange.supervisor().livePid(server).orElseThrow()));
            }, (parts) -> parts.settlementBenchCommand(arguments));
        }

        /** The benchmark owns every shard that it may write. A temporary ring keeps its built-in superuser. */
        private static String bridgeSettings(final StoreLayout stores, final Instance instance)
        {
            final String everyShard = "cql.ranges=64\n";
            if (!stores.isSecured())
            {
                return everyShard;
            }
            final Path login = instance.config("superuser.key");
            TextFile.write(login, "cassandra:cassandra\n");
            return everyShard + "cql.key.file=" + login + "\n";
        }
    }

    private Instance instance()
    {
        return InstanceOption.instanceIn(dir);
    }

    private int load(final String className, final Record options)
    {
        return SystemTestLoader.run("io.lockstep.deploy.bench." + className,
            spec.commandLine().getParseResult().subcommand().commandSpec(), options);
    }

    static int run(final List<String> command)
    {
        return Foreground.run("bench", new ProcessBuilder(command).inheritIO(), TIMEOUT_MS);
    }

    private static int runOnOwn(
        final String what, final Set<String> processes,
        final BiConsumer<LocalExchange, Instance> preparation, final Function<ExchangeParts, List<String>> command)
    {
        return runOnOwn(what, StoreLayout.SINGLE, processes, preparation, command);
    }

    private static int runOnOwn(
        final String what, final StoreLayout stores, final Set<String> processes,
        final BiConsumer<LocalExchange, Instance> preparation, final Function<ExchangeParts, List<String>> command)
    {
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(sources.defaultInstanceDir().resolveSibling("bench-" + what));
        final int[] code = {1};
        new TemporaryExchange(sources, instance).use(
            InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST).withStores(stores), (exchange) ->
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
