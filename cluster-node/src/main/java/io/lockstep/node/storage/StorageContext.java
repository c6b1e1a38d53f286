package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.lockstep.status.NodeStatus;

import java.io.File;
import java.nio.file.Path;
import java.util.List;

/** Gives storage tasks access to a node's directories, archives and peers, without the node's whole configuration. */
public interface StorageContext
{
    /** The subdirectory of the data directory that holds the archive's recordings. */
    String ARCHIVE_FOLDER = "archive";

    /** The subdirectory of the data directory that holds the consensus module's files. */
    String CLUSTER_FOLDER = "cluster";

    Path dataDir();

    File clusterDir();

    /** Connects to the node's own archive, with an Aeron client that closes with the connection. */
    AeronArchive connectArchive();

    /** Connects to the archive at this control endpoint, with an Aeron client that closes with the connection. */
    AeronArchive connectArchive(String endpoint);

    /** The channel on which this node receives replicated recordings. */
    String replicationChannel();

    /** The context for copying another node's snapshot and log into this node. */
    ClusterBackup.Context clusterBackup(ClusterBackupEventsListener listener);

    /** Fetches a page from each peer's status server. The text is empty for a peer that does not answer. */
    List<String> askPeers(String path);

    /** The status of each peer, including those that do not answer. */
    default List<NodeStatus> peerStatuses()
    {
        return askPeers("/status").stream().map(NodeStatus::parse).toList();
    }
}
