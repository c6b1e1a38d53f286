package io.lockstep.deploy.cluster;

import io.lockstep.client.ExchangeClient;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.tools.Reply;
import java.util.function.ToLongFunction;

/** Adapts {@link ClusterClients} to the name that the tests in the package {@code released} are written against. */
public final class BlockingClient implements AutoCloseable
{
    private final io.lockstep.tools.BlockingClient client;

    public BlockingClient(final Instance instance, final String principal)
    {
        client = ClusterClients.connect(instance, principal);
    }

    public Reply send(final ToLongFunction<ExchangeClient> command)
    {
        return client.send(command);
    }

    @Override
    public void close()
    {
        client.close();
    }
}
