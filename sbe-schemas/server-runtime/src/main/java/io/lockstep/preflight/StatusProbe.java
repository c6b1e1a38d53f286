package io.lockstep.preflight;

import io.lockstep.settings.Endpoint;
import io.lockstep.status.NodeStatus;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * What a node's status port tells.
 *
 * @param isReady whether it has finished its election. Only then does it listen on all its ports.
 * @param aheadMs by how much its clock is at least ahead of this host's; negative if behind. The header {@code Date}
 *     has whole seconds, so the true offset may be a second more.
 */
record StatusProbe(boolean isReady, long aheadMs)
{
    private static final String STATUS_PAGE = "/status";
    private static final long DATE_STEP_MS = 1_000;
    private static final int MAX_PAGE_BYTES = 65_536;

    /** Returns null if no node answers there. */
    static StatusProbe ask(final Endpoint status, final int timeoutMs)
    {
        try
        {
            return ask(status, STATUS_PAGE, timeoutMs);
        }
        catch (final FileNotFoundException ex)
        {
            return askWaitingNode(status, timeoutMs);
        }
    }

    /** A node that waits for its peers serves only a page for them. */
    private static StatusProbe askWaitingNode(final Endpoint status, final int timeoutMs)
    {
        try
        {
            return ask(status, "/standing", timeoutMs);
        }
        catch (final FileNotFoundException ex)
        {
            return null;
        }
    }

    private static StatusProbe ask(final Endpoint status, final String path, final int timeoutMs)
        throws FileNotFoundException
    {
        try
        {
            final HttpURLConnection connection = (HttpURLConnection)URI.create("http://" + status + path).toURL()
                .openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(timeoutMs);
            connection.setReadTimeout(timeoutMs);
            final long sentMs = System.currentTimeMillis();
            try (InputStream body = connection.getInputStream())
            {
                final long receivedMs = System.currentTimeMillis();
                final NodeStatus node =
                    NodeStatus.parse(new String(body.readNBytes(MAX_PAGE_BYTES), StandardCharsets.UTF_8));
                final long dateMs = connection.getDate();
                return 0 == dateMs || STATUS_PAGE.equals(path) && node.nodeId() < 0 ? null : new StatusProbe(
                    node.raft().isJoined(),
                    Math.max(0, dateMs - receivedMs) + Math.min(0, dateMs + DATE_STEP_MS - sentMs));
            }
            finally
            {
                connection.disconnect();
            }
        }
        catch (final FileNotFoundException ex)
        {
            throw ex;
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            return null;
        }
    }
}
