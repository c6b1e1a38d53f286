package io.lockstep.deploy.soak;

import io.lockstep.deploy.parts.probe.TcpProbe;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs a Prometheus server for the duration of an action. Stateless. */
public final class PrometheusProcess
{
    private static final String PROGRAM = "prometheus";

    private PrometheusProcess()
    {
    }

    /** @throws CommandFailure with installation advice, if Prometheus is not on the PATH. */
    public static void require()
    {
        if (!Programs.has(PROGRAM))
        {
            throw new CommandFailure("needs Prometheus: apt-get install prometheus");
        }
    }

    /**
     * Starts a server, runs the action and stops the server.
     *
     * @param data the server's TSDB directory.
     * @param action receives the server's base URL.
     */
    public static <T> T during(final Path config, final Path data, final Path log, final Function<URI, T> action)
    {
        final int port = freePort();
        try
        {
            final Process process = new ProcessBuilder(PROGRAM, "--config.file=" + config,
                "--storage.tsdb.path=" + data, "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
            return AbortShutdownHook.during(process::destroy, () -> use(process, port, log, action));
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot run " + PROGRAM + ": " + ex.getMessage(), ex);
        }
    }

    private static <T> T use(
        final Process process, final int port, final Path log, final Function<URI, T> action)
    {
        try
        {
            if (!Await.until(Await.TIMEOUT_MS, () -> !process.isAlive() || TcpProbe.accepts("127.0.0.1", port)) ||
                !process.isAlive())
            {
                throw new CommandFailure(PROGRAM + " failed to start; see " + log);
            }
            return action.apply(URI.create("http://127.0.0.1:" + port));
        }
        finally
        {
            process.destroy();
            process.onExit().completeOnTimeout(process, Await.TIMEOUT_MS, TimeUnit.MILLISECONDS).join();
        }
    }

    private static int freePort()
    {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            return socket.getLocalPort();
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("no port is free for " + PROGRAM + ": " + ex.getMessage(), ex);
        }
    }
}
