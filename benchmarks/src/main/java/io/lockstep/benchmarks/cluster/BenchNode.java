package io.lockstep.benchmarks.cluster;

import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.service.ExchangeClusteredService;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * The main class of a benchmark node, which runs the exchange or {@link EchoService}. It exits when its standard input
 * closes, so it never outlives its parent.
 */
final class BenchNode
{
    private BenchNode()
    {
    }

    /** The arguments are the node's configuration file and a {@link BenchCluster.Kind}. */
    public static void main(final String[] args) throws IOException
    {
        final boolean isEcho = BenchCluster.Kind.ECHO == BenchCluster.Kind.valueOf(args[1]);
        ExchangeNode.launch(NodeConfiguration.read(Path.of(args[0])),
            (status) -> isEcho ? new EchoService() : new ExchangeClusteredService(status));
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }
}
