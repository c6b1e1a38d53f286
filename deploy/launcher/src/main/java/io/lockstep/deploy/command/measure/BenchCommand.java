package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** The {@code bench} command. Each benchmark is a subcommand. */
@Command(
    name = "bench",
    description = "Run a benchmark of the core, the cluster, the gateway, the feed or the bridge.",
    preprocessor = BenchCommand.NameFirst.class,
    subcommands = {
        BenchCommand.Core.class, BenchCommand.Latency.class, BenchCommand.Cluster.class, BenchCommand.Gateway.class,
        BenchCommand.Isolation.class, BenchCommand.Keys.class, BenchCommand.Feed.class, BenchCommand.Idle.class,
        BenchCommand.Settlement.class, RegressionBench.class})
public final class BenchCommand extends BaseCommand
{
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(24);

    /** The options of {@code bench capacity}. */
    public record CapacityOptions(
        int orders, int accounts, int markets, boolean isWithoutSnapshot, BenchExchange exchange)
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
        final boolean isWithoutSnapshot,
        @Mixin
        final BenchExchange exchange)
    {
        return SystemTestLoader.run("io.lockstep.deploy.bench.CapacityBench",
            spec.commandLine().getParseResult().subcommand().commandSpec(),
            new CapacityOptions(orders, accounts, markets, isWithoutSnapshot, exchange));
    }

    /** A benchmark with a JVM of its own, which parses the arguments and answers {@code --help}. */
    private abstract static class Forwarder implements Callable<Integer>
    {
        @ParentCommand
        BenchCommand bench;

        @Unmatched
        final List<String> arguments = new ArrayList<>();
    }

    /**
     * A benchmark that drives an exchange. By default it is the {@link LoadPreset} of its name, on the running one.
     * Its help has the launcher's options, and then those of its own JVM.
     */
    @Command(sortOptions = false, footer = "")
    private abstract static class ExchangeForwarder extends Forwarder
    {
        @Option(names = {"-h", "--help"}, description = "Show this help, and the benchmark's further options.")
        boolean isHelp;

        @Option(names = {"-V", "--version"}, versionHelp = true, description = "Print version information and exit.")
        private boolean isVersion;

        @Spec
        private CommandSpec spec;

        List<String> command(final Instance instance)
        {
            return LoadPreset.named(spec.name()).orElseThrow().command(instance, arguments);
        }

        int measure()
        {
            return runOnUsersExchange();
        }

        @Override
        public final Integer call()
        {
            if (!isHelp)
            {
                return measure();
            }
            spec.commandLine().usage(System.out);
            arguments.add("--help");
            return runOn(bench.instance());
        }

        final int runOn(final Instance instance)
        {
            return run(command(instance));
        }

        final int runOnUsersExchange()
        {
            final List<String> command = command(bench.instance());
            LoadCommand.printOverrides(bench.instance());
            return run(command);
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
    static final class Gateway extends ExchangeForwarder
    {
        @Mixin
        private BenchExchange own;

        @Override
        List<String> command(final Instance instance)
        {
            return new ExchangeParts(SourceTree.find(), instance)
                .benchCommand("io.lockstep.benchmarks.gateway.GatewayBench", arguments);
        }

        @Override
        int measure()
        {
            if (LoadCommand.livePids(bench.instance()).containsKey(Instance.GATEWAY))
            {
                return runOnUsersExchange();
            }
            final InstanceSettings settings = BenchExchange.installed();
            final int fixPort = settings.ports().fixOrderEntry(1);
            arguments.add("--fix-port=" + fixPort);
            return own.run(settings, (exchange) ->
            {
                // Without TLS, like the WebSocket API that it is compared with.
                exchange.writeSettings(Instance.GATEWAY, "fix.order.entry.port=" + fixPort);
                return BenchExchange.NODES_AND_GATEWAY;
            }, (exchange) -> runOn(own.instance()));
        }
    }

    /** Runs the {@link LoadPreset} of its name on a temporary exchange. */
    private abstract static class PresetForwarder extends ExchangeForwarder
    {
        @Mixin
        BenchExchange own;

        @Override
        int measure()
        {
            return own.run((exchange) -> runOn(own.instance()));
        }
    }

    @Command(name = "isolation",
        description = "Measure one user's latency while another floods the gateway: load isolation, on a temporary " +
            "exchange.")
    static final class Isolation extends PresetForwarder
    {
        /** Makes this command act as {@code load isolation}. Earlier releases have this spelling. */
        @Option(names = "--running", hidden = true)
        private boolean isOnRunning;

        @Override
        int measure()
        {
            return isOnRunning ? runOnUsersExchange() : super.measure();
        }
    }

    @Command(name = "keys", description = "Time the creation of API keys: load keys, on a temporary exchange.")
    static final class Keys extends PresetForwarder
    {
    }

    @Command(name = "feed",
        description = "Measure the feed's latency and rate: load feed, on three temporary nodes and one feed.")
    static final class Feed extends PresetForwarder
    {
        @Option(names = "--profile", paramLabel = "durable|fast", split = ",", defaultValue = "durable,fast",
            description = "The nodes' profiles. Default: both, in turn")
        private List<Profile> profiles;

        @Override
        int measure()
        {
            int code = 0;
            for (int i = 0; i < profiles.size() && 0 == code; i++)
            {
                System.out.println("profile " + profiles.get(i));
                code = own.run(InstanceSettings.create(Ports.pickFree(), profiles.get(i)), (exchange) ->
                {
                    exchange.setFeed(true);
                    return Set.of(Instance.node(0), Instance.node(1), Instance.node(2), Instance.FEEDS.get(0));
                }, (exchange) -> runOn(own.instance()));
            }
            return code;
        }
    }

    @Command(name = "idle",
        description = "Print the CPU time of each process of the running exchange, as load idle does. With --dir it " +
            "can measure an exchange started from another checkout.")
    static final class Idle extends ExchangeForwarder
    {
    }

    @Command(name = "settlement", description = "Measure the bridge, and the cost of a trade.")
    static final class Settlement extends ExchangeForwarder
    {
        @Mixin
        private BenchExchange own;

        /** The benchmark's own help describes it. */
        @Option(names = "--cql-nodes", hidden = true)
        private int cqlNodes = 1;

        @Override
        List<String> command(final Instance instance)
        {
            return isHelp ? ToolCommandFactory.settlementBench(SourceTree.find(), arguments) :
                new ExchangeParts(SourceTree.find(), instance).settlementBenchCommand(arguments);
        }

        @Override
        int measure()
        {
            bench.require(
                1 == cqlNodes || StoreLayout.REPLICAS == cqlNodes, "--cql-nodes: must be 1 or 3, not " + cqlNodes);
            final StoreLayout stores = new StoreLayout(1, cqlNodes);
            final List<String> servers = stores.isSecured() ? stores.processes(Instance.CASSANDRA) : stores.processes();
            return own.run(BenchExchange.installed().withStores(stores), (exchange) ->
            {
                exchange.writeSettings(Instance.BRIDGE, bridgeSettings(stores, own.instance()));
                return Set.copyOf(servers);
            }, (exchange) ->
            {
                arguments.add("--cql-nodes=" + cqlNodes);
                servers.forEach((server) -> arguments.add((Instance.KAFKA.equals(server) ? "--kafka-pid=" :
                    "--cql-pid=") + exchange.supervisor().livePid(server).orElseThrow()));
                return runOn(own.instance());
            });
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

    static int run(final List<String> command)
    {
        return Foreground.run("bench", new ProcessBuilder(command).inheritIO(), TIMEOUT_MS);
    }
}
