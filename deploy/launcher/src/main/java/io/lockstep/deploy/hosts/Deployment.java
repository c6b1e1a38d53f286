package io.lockstep.deploy.hosts;

import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.probe.SnapshotRequester;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.BlockingClient;

import java.nio.file.Path;

/**
 * The exchange that an operating command means: one of {@code up}, the cluster of this installed host, or the cluster
 * of an operator's directory. It gives the command the addresses and keys that this machine has for it.
 */
public sealed interface Deployment permits LocalDeployment, ClusterDeployment
{
    /** @param instance what {@code --dir} names, or the default instance. */
    static Deployment of(final Instance instance)
    {
        if (instance.isOnInstalledHost())
        {
            return new HostDeployment(instance, Path.of("/"));
        }
        return ClusterDescription.in(instance.dir())
            .<Deployment>map((cluster) -> new OperatorDeployment(instance, cluster))
            .orElseGet(() -> new LocalDeployment(instance));
    }

    /** A properties file with which the bridge's tools reach the nodes and the stores from this machine. */
    Path bridgeSettings();

    StoreConnector stores();

    /** Whether this machine has a cluster key for {@link #connectAsAdmin}. */
    boolean hasAdminKey();

    /** The cluster key of the principal {@code admin}. */
    Path adminKeyFile();

    BlockingClient connectAsAdmin();

    GatewayAddress gateway();

    /** Whether this machine has the initial API keys of {@link #apiKey}. */
    boolean hasApiKeys();

    /** @param permission ADMIN or CASHIER. */
    ApiKey apiKey(String permission);

    SnapshotRequester snapshots();
}
