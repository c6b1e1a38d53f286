package io.lockstep.deploy.monitoring;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.sbe.client.BalanceQueryEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.settings.KeyLine;
import io.lockstep.tools.BlockingClient;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Misbehaving SBE clients: too many sessions, one that never reads its replies, or one that omits its proof. */
final class Clients implements AutoCloseable
{
    /** Takes all answers and does nothing. */
    private static final ExchangeListener NOBODY = (ExchangeListener)Proxy.newProxyInstance(
        Clients.class.getClassLoader(), new Class<?>[]{ExchangeListener.class}, (proxy, method, arguments) -> null);
    private static final long RICH_ACCOUNT = 77;
    private static final int FIRST_ASSET = 700;
    private static final int ASSETS = 60;
    private static final int QUERIES = 25_000;

    private final Instance instance;
    private final MediaDriver driver;
    private final List<ExchangeClient> clients = new ArrayList<>();
    private final Thread poller = new Thread(this::poll, "clients");
    private volatile boolean isClosed;

    Clients(final Instance instance)
    {
        this.instance = instance;
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(instance.aeronDir("clients").toString())
            .threadingMode(ThreadingMode.SHARED).dirDeleteOnStart(true).dirDeleteOnShutdown(true));
    }

    private ExchangeClient connect(final int maxInFlight)
    {
        return ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(instance.settings().ports().clusterIngress())
            .aeronDirectoryName(driver.aeronDirectoryName())
            .keyFile(instance.clusterKeyFile(Instance.GATEWAY))
            .connectTimeoutNs(TimeUnit.MINUTES.toNanos(1))
            .maxInFlight(maxInFlight)
            .listener(NOBODY));
    }

    /** Open sessions and keep them. */
    void open(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            final ExchangeClient client = connect(1);
            synchronized (clients)
            {
                clients.add(client);
            }
            if (0 == i)
            {
                poller.start();
            }
        }
    }

    private void poll()
    {
        while (!isClosed)
        {
            synchronized (clients)
            {
                clients.forEach(ExchangeClient::poll);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** Ask for long answers, and read none. */
    void askAndNeverRead()
    {
        final List<ToLongFunction<ExchangeClient>> setup = new ArrayList<>();
        setup.add((client) -> client.createAccount(RICH_ACCOUNT, 0));
        for (int i = 0; i < ASSETS; i++)
        {
            final int asset = FIRST_ASSET + i;
            setup.add((client) -> client.createAsset(asset, 2, "COIN" + asset));
            setup.add((client) -> client.deposit(RICH_ACCOUNT, asset, 1, "gift-" + asset));
        }
        try (BlockingClient admin = ClusterClients.connect(instance, Instance.GATEWAY))
        {
            assertEquals(setup.size(), admin.sendAll(setup), "commands that were applied");
        }
        final ExchangeClient deaf = connect(QUERIES);
        clients.add(deaf);
        for (int i = 0; i < QUERIES; i++)
        {
            while (ExchangeClient.BACK_PRESSURED == deaf.queryBalances(RICH_ACCOUNT))
            {
                LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(100));
            }
        }
    }

    /** Agree a session key, and then send a bare command. */
    void omitProof() throws IOException
    {
        final KeyLine key = KeyLine.read(instance.clusterKeyFile(Instance.GATEWAY));
        try (AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .ingressChannel("aeron:udp?term-length=128k")
            .ingressEndpoints(instance.settings().ports().clusterIngress())
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=128k")
            .messageTimeoutNs(TimeUnit.MINUTES.toNanos(1))
            .credentialsSupplier(new ChallengeResponse(key.name(), Base64.getDecoder().decode(key.secret()))
                .withProof(new ProofSigner()))))
        {
            final ExpandableArrayBuffer query = new ExpandableArrayBuffer();
            final int length = new BalanceQueryEncoder().wrapAndApplyHeader(query, 0, new MessageHeaderEncoder())
                .correlationId(1).accountId(RICH_ACCOUNT).limit();
            while (cluster.offer(query, 0, length) < 0)
            {
                LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(100));
            }
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        synchronized (clients)
        {
            clients.forEach(CloseHelper::quietClose);
        }
        driver.close();
    }
}
