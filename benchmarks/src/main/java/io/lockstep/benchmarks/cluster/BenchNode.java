package io.lockstep.benchmarks.cluster;

import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeConfiguration;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * The main class of a benchmark node, which runs the exchange or {@link EchoService}. It exits when its standard input
 * closes, so it never outlives its parent.
 */
final class BenchNode
{
    private BenchNode()
    {
    }

    /** The arguments are the node's configuration file, a {@link BenchCluster.Kind}, and the file for a trace. */
    public static void main(final String[] args) throws IOException
    {
        final NodeConfiguration configuration = NodeConfiguration.read(Path.of(args[0]));
        final BenchCluster.Kind kind = BenchCluster.Kind.valueOf(args[1]);
        final FlightTrace trace = BenchCluster.Kind.TRACED == kind ? new FlightTrace() : null;
        if (BenchCluster.Kind.ECHO == kind)
        {
            ExchangeNode.launch(configuration, EchoService::new);
        }
        else
        {
            ExchangeNode.warmUp(configuration);
            ExchangeNode.launchWrapped(configuration, null == trace ? UnaryOperator.identity() : TracedService::new);
        }
        System.in.transferTo(OutputStream.nullOutputStream());
        if (null != trace)
        {
            trace.finish(Path.of(args[2]));
        }
        Runtime.getRuntime().halt(0);
    }
}
