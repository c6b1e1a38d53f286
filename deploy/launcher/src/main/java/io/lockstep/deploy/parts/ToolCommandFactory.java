package io.lockstep.deploy.parts;

import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.tools.roles.JvmDescription;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the command lines of tools that need no instance, such as benchmarks. Their heap may take 60 % of the
 * machine's memory. Stateless.
 */
public final class ToolCommandFactory
{
    private static final String MODULE = "benchmarks/engines";
    private static final String CLUSTER_MODULE = "benchmarks";
    static final String SETTLEMENT_BENCH = "io.lockstep.benchmarks.settlement.SettlementBench";
    private static final String EXCHANGE_CORE_MODULE = "benchmarks/engines/exchange-core";

    private ToolCommandFactory()
    {
    }

    /** Runs a main class of {@code benchmarks/engines}. */
    public static List<String> engines(
        final SourceTree sources, final String mainClass, final List<String> arguments)
    {
        return java(sources, MODULE, mainClass, arguments);
    }

    /** Runs the benchmark that compares three nodes with an echo-only Aeron cluster. */
    public static List<String> cluster(final SourceTree sources, final List<String> arguments)
    {
        return java(sources, CLUSTER_MODULE, "io.lockstep.benchmarks.cluster.ClusterBench", arguments);
    }

    /** Runs the benchmark that compares whole exchanges, as {@code up} starts them in this checkout and another. */
    public static List<String> exchanges(final SourceTree sources, final List<String> arguments)
    {
        return java(sources, CLUSTER_MODULE, "io.lockstep.benchmarks.exchange.ExchangeComparison", arguments);
    }

    /** Runs the JMH latency benchmarks. */
    public static List<String> latency(final SourceTree sources, final List<String> arguments)
    {
        return java(sources, CLUSTER_MODULE, "io.lockstep.benchmarks.jmh.LatencyBench", arguments);
    }

    /**
     * Runs the report that plots a soak run's metrics and flags resource growth.
     *
     * @param minutes length of the period to report, ending now.
     * @param isSteady true if the run skipped the phase that fills the gateway's history.
     * @param out directory for the plots.
     */
    public static List<String> soakReport(
        final SourceTree sources, final URI prometheus, final long minutes, final boolean isSteady, final Path out)
    {
        final List<String> arguments = new ArrayList<>(List.of(
            "--prometheus", prometheus.toString(),
            "--dashboards", sources.monitoring().resolve("dashboards").toString(),
            "--minutes", Long.toString(minutes), "--out", out.toString()));
        if (isSteady)
        {
            arguments.add("--steady");
        }
        return java(sources, CLUSTER_MODULE, "io.lockstep.benchmarks.soak.SoakReport", arguments);
    }

    /** Runs the program that makes the data of an old exchange. */
    public static List<String> ager(final SourceTree sources, final List<String> arguments)
    {
        return java(sources, CLUSTER_MODULE, "io.lockstep.benchmarks.cluster.ExchangeAger", arguments);
    }

    /** Runs the bridge benchmark without any store configuration. Use it only for {@code --help}. */
    public static List<String> settlementBench(final SourceTree sources, final List<String> arguments)
    {
        return java(sources, CLUSTER_MODULE, SETTLEMENT_BENCH, arguments);
    }

    /** Runs a main class of {@code settlement-bridge}. */
    public static List<String> settlement(
        final SourceTree sources, final String mainClass, final List<String> arguments)
    {
        return java(sources, "settlement-bridge", mainClass, arguments);
    }

    /** Runs a main class of {@code cluster-node}. */
    public static List<String> node(final SourceTree sources, final String mainClass, final List<String> arguments)
    {
        return java(sources, "cluster-node", mainClass, arguments);
    }

    /** Runs a main class of {@code client-gateway/gateway}. */
    public static List<String> gateway(final SourceTree sources, final String mainClass, final List<String> arguments)
    {
        return java(sources, "client-gateway/gateway", mainClass, arguments);
    }

    private static List<String> java(
        final SourceTree sources, final String module, final String mainClass, final List<String> arguments)
    {
        final List<String> command = new ArrayList<>(List.of(JavaHomes.ours().toString(),
            "-XX:MaxRAMPercentage=60", "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir")));
        command.addAll(JvmDescription.BASICS);
        command.addAll(JvmDescription.access());
        command.addAll(List.of("-cp", classpath(sources.processClasspath(module)), mainClass));
        command.addAll(arguments);
        return command;
    }

    /** Runs the benchmark that compares our core with exchange-core, whose module must be built. */
    public static List<String> comparison(final SourceTree sources, final List<String> arguments)
    {
        final List<String> all = new ArrayList<>();
        if (arguments.stream().noneMatch((argument) -> argument.matches("--work(=.*)?")))
        {
            all.addAll(List.of("--work", sources.benchFolder().toString()));
        }
        if (arguments.stream().noneMatch(List.of("-h", "--help")::contains))
        {
            all.addAll(List.of(
                "--exchange-core-classpath", classpath(sources.processClasspath(EXCHANGE_CORE_MODULE))));
        }
        all.addAll(arguments);
        return engines(sources, "io.lockstep.benchmarks.compare.BenchCore", all);
    }

    private static String classpath(final List<Path> jars)
    {
        return jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
