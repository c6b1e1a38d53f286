package io.lockstep.deploy.chaos.topology;

import io.lockstep.client.ExchangeClient;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.net.UdpSettings;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.BlockingClient;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What the clients of a fault run know of the exchange: addresses and credentials.
 *
 * @param instance holds the run's own logs and media drivers.
 * @param nodes the addresses of the nodes, and the address at which they reach the clients.
 * @param keyOwner has the key files and the chain id. Its other settings mean nothing.
 * @param feeds as {@code host:port,host:port}.
 * @param kafka a broker, as {@code host:port}.
 */
public record Endpoints(
    Instance instance, PortLayout nodes, Instance keyOwner, long chainId, List<Gateway> gateways, Path fixCertificate,
    String feeds, String kafka)
{
    private static final String FOLLOWER = "follower";

    /** Adds the trader who follows the reports of all clients. Call it before the nodes start. */
    public static void addFollower(final Instance keyOwner)
    {
        new Credentials().addTrader(keyOwner, FOLLOWER, "1000-999999999");
    }

    public Path followerKeyFile()
    {
        return keyOwner.clusterKeyFile(FOLLOWER);
    }

    /** The listeners of one gateway. */
    public record Gateway(InetSocketAddress http, InetSocketAddress fixOrderEntry, InetSocketAddress fixDropCopy)
    {
        Gateway(final String host, final PortLayout ports, final int number)
        {
            this(new InetSocketAddress(host, ports.gateway(number)),
                new InetSocketAddress(host, ports.fixOrderEntry(number)),
                new InetSocketAddress(host, ports.fixDropCopy(number)));
        }

        public URI uri(final String scheme, final String path)
        {
            return URI.create(scheme + "://" + http.getHostString() + ":" + http.getPort() + path);
        }

        public GatewayJsonClient client()
        {
            return new GatewayJsonClient(uri("http", ""));
        }
    }

    /** @param number counted from 1. */
    public Gateway gateway(final int number)
    {
        return gateways.get(number - 1);
    }

    /** The address at which the feeds reach their readers. */
    public String feedResponseHost()
    {
        return feeds.startsWith(TestNetwork.SUBNET) ? nodes.clientHost() : "127.0.0.1";
    }

    /** The key of a principal that may act for every account, and read the events. */
    public Path gatewayKeyFile()
    {
        final Path own = keyOwner.clusterKeyFile(ChangeRunner.CLIENTS);
        return Files.exists(own) ? own : keyOwner.clusterKeyFile(Instance.GATEWAY);
    }

    public ApiKey apiKey(final String permission)
    {
        final Path own = keyOwner.apiKeyFile(ChangeRunner.CLIENTS + "-" + permission);
        return ApiKey.read(Files.exists(own) ? own : keyOwner.apiKeyFile(permission));
    }

    public BlockingClient connect(final String principal)
    {
        return ClusterClients.connect(
            nodes.clusterIngress(), nodes.clientHost(), UdpSettings.DEFAULT, keyOwner.clusterKeyFile(principal));
    }

    /** A session as the gateway's principal, on a media driver that the caller runs. It batches whatever it can. */
    public ExchangeClient.Context session(final Path aeronDir)
    {
        return new ExchangeClient.Context()
            .ingressEndpoints(nodes.clusterIngress())
            .egressChannel("aeron:udp?endpoint=" + nodes.clientHost() + ":0|term-length=1m")
            .aeronDirectoryName(aeronDir.toString())
            // The faults are deliberate.
            .errorHandler((error) -> {})
            .batchThreshold(0)
            .keyFile(gatewayKeyFile());
    }
}
