package io.lockstep.deploy.hosts;

import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.probe.SnapshotRequester;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.BlockingClient;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** An exchange of {@code up}, whose processes and files are all on this machine. */
public record LocalDeployment(Instance instance) implements Deployment
{
    public static final String ADMIN = "admin";

    @Override
    public Path bridgeSettings()
    {
        final Path file = instance.config("bridge.properties");
        if (!Files.exists(file))
        {
            throw new CommandFailure("the bridge never ran in " + instance.dir() + "; " + instance.adviceToStart("up"));
        }
        return file;
    }

    @Override
    public StoreConnector stores()
    {
        return new StoreConnector(instance);
    }

    @Override
    public boolean hasAdminKey()
    {
        return true;
    }

    @Override
    public Path adminKeyFile()
    {
        return instance.clusterKeyFile(ADMIN);
    }

    @Override
    public BlockingClient connectAsAdmin()
    {
        return ClusterClients.connect(instance, ADMIN);
    }

    @Override
    public GatewayAddress gateway()
    {
        return new GatewayAddress(URI.create("http://127.0.0.1:" + instance.settings().ports().gateway()));
    }

    @Override
    public boolean hasApiKeys()
    {
        return true;
    }

    @Override
    public ApiKey apiKey(final String permission)
    {
        return ApiKey.read(instance.apiKeyFile(permission));
    }

    @Override
    public SnapshotRequester snapshots()
    {
        return new SnapshotRequester(instance);
    }
}
