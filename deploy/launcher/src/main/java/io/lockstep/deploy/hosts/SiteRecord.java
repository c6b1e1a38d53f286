package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.DurableFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What holds only for one directory of {@code cluster init}: its nodes, and whether it began the exchange. The keys and
 * the description are copied to prepare another site, so this is kept in files of its own. Not thread-safe.
 */
final class SiteRecord
{
    private final Path nodesFile;
    private final Path genesisFile;

    SiteRecord(final Path dir)
    {
        nodesFile = dir.resolve("nodes.properties");
        genesisFile = dir.resolve("genesis.properties");
    }

    /** Two empty nodes are a quorum, which would elect a leader that lacks acknowledged commands. */
    void requireAtMostOneNewNode(final ClusterDescription cluster)
    {
        final Map<String, String> nodes = nodesOf(cluster);
        final List<String> moved = HostFiles.properties(nodesFile).entrySet().stream()
            .filter((node) -> !node.getValue().equals(nodes.get(node.getKey())))
            .map((node) -> node.getValue() + " to " + nodes.get(node.getKey())).toList();
        if (moved.size() > 1)
        {
            throw new UsageFailure("--node: only one node may get a new host at a time, but " + moved.size() +
                " would (" + String.join(", ", moved) + "), and empty nodes could outvote the data; change one, and " +
                "wait until lockstep status passes. For a restore, copy keys and " + ClusterDescription.FILE +
                " to a new --dir. If no host has joined yet, delete " + nodesFile);
        }
    }

    void saveNodes(final ClusterDescription cluster)
    {
        DurableFiles.write(
            nodesFile, HostFiles.format("The nodes of the bundles here. Do not copy this file.", nodesOf(cluster)));
    }

    boolean offersGenesis(final ClusterDescription cluster)
    {
        return cluster.get(ClusterDescription.CHAIN_ID)
            .equals(HostFiles.properties(genesisFile).get(ClusterDescription.CHAIN_ID));
    }

    void offerGenesis(final ClusterDescription cluster)
    {
        DurableFiles.write(genesisFile, HostFiles.format("The bundles may start this chain. Do not copy this file.",
            Map.of(ClusterDescription.CHAIN_ID, cluster.get(ClusterDescription.CHAIN_ID))));
    }

    void withdrawGenesis()
    {
        DirectoryTree.delete(genesisFile);
    }

    private static Map<String, String> nodesOf(final ClusterDescription cluster)
    {
        final Map<String, String> nodes = new TreeMap<>();
        cluster.hosts(Role.NODE)
            .forEach((name) -> nodes.put("node." + nodes.size(), name + "=" + cluster.address(name)));
        return nodes;
    }
}
