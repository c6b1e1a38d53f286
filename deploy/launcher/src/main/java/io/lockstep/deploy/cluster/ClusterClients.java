package io.lockstep.deploy.cluster;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.net.MediaDrivers;
import io.lockstep.net.ReplyPorts;
import io.lockstep.net.UdpSettings;
import io.lockstep.settings.Rule;
import io.lockstep.tools.BlockingClient;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Opens blocking SBE sessions with an instance's cluster, each on its own embedded media driver. */
public final class ClusterClients
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final Path COMMAND_AERON_DIR = Path.of(CommonContext.generateRandomDirName());

    private ClusterClients()
    {
    }

    /**
     * Connects with the key of a principal.
     *
     * @throws CommandFailure if no session can be opened.
     */
    public static BlockingClient connect(final Instance instance, final String principal)
    {
        return connect(instance, principal, null);
    }

    /** @param observer also gets every response; null for none. */
    public static BlockingClient connect(
        final Instance instance, final String principal, final ExchangeListener observer)
    {
        final Path aeronDir = aeronDir(instance, principal);
        final PortLayout ports = instance.settings().ports();
        return connect(
            ports.clusterIngress(), ports.clientHost(), instance.clusterKeyFile(principal), aeronDir, principal,
            observer, UdpSettings.DEFAULT);
    }

    /**
     * Connects to a cluster on other machines.
     *
     * @param egressHost the address at which the nodes reach this machine.
     * @throws CommandFailure if no session can be opened.
     */
    public static BlockingClient connect(
        final String ingress, final String egressHost, final UdpSettings udp, final Path keyFile)
    {
        return connect(
            ingress, egressHost, keyFile, Path.of(CommonContext.generateRandomDirName()), "" + keyFile, null, udp);
    }

    /** Connects as a process with these settings would, but with another key. */
    public static BlockingClient connect(final ProcessProperties process, final Path keyFile)
    {
        final UdpSettings udp = new UdpSettings(
            process.find(UdpSettings.REPLY_PORTS, ReplyPorts.rule()).orElse(ReplyPorts.EPHEMERAL),
            process.find(UdpSettings.DATAGRAM_BYTES, UdpSettings.datagramRule()).map(Long::intValue)
            .orElse(UdpSettings.DEFAULT.datagramBytes()), Set.of());
        return connect(process.get("cluster.ingress", Rule.members()),
            process.find("cluster.egress.host", Rule.host()).orElse("127.0.0.1"), keyFile, aeronDir(), "" + keyFile,
            null, udp);
    }

    /** The media driver's directory of a command's one session with a cluster on other machines. */
    public static Path aeronDir()
    {
        return COMMAND_AERON_DIR;
    }

    private static BlockingClient connect(
        final String ingress, final String egressHost, final Path keyFile, final Path aeronDir, final String principal,
        final ExchangeListener observer, final UdpSettings udp)
    {
        MediaDriver startedDriver = null;
        try
        {
            final MediaDriver driver = MediaDriver.launch(udp.configure(MediaDrivers.context(aeronDir.toString())));
            startedDriver = driver;
            final ExchangeClient.Context context = new ExchangeClient.Context()
                .ingressEndpoints(ingress)
                .egressChannel("aeron:udp?endpoint=" + egressHost + ":0|term-length=1m")
                // The client retries, and the command reports what finally fails.
                .errorHandler((error) -> {})
                .aeronDirectoryName(aeronDir.toString())
                .keyFile(keyFile)
                .connectTimeoutNs(TIMEOUT_NS)
                .replyTimeoutNs(TIMEOUT_NS);
            return new BlockingClient(context, new BlockingClient.Options()
                .observer(observer).sendTimeoutNs(TIMEOUT_NS).alsoClose(() -> stop(driver, aeronDir)));
        }
        catch (final RuntimeException ex)
        {
            stop(startedDriver, aeronDir);
            throw new CommandFailure("no session with the cluster as " + principal + ": " + ex.getMessage(), ex);
        }
    }

    /**
     * The directory of a session's media driver. It is named after the instance, so that stopping the instance also
     * removes a directory that a killed tool left behind.
     */
    public static Path aeronDir(final Instance instance, final String principal)
    {
        return instance.aeronDir("tool-" + principal + "-" + ProcessHandle.current().pid());
    }

    private static void stop(final MediaDriver driver, final Path aeronDir)
    {
        CloseHelper.quietClose(driver);
        DirectoryTree.delete(aeronDir);
    }
}
