package io.lockstep.node;

import io.lockstep.status.NodeStatus;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** A stateless HTTP client for the status server of another node. */
public final class PeerHttpClient
{
    private static final int TIMEOUT_MS = 1_000;

    private PeerHttpClient()
    {
    }

    /** Returns the body of a {@link NodeStatusPages} page; empty if the node does not answer or has no such page. */
    public static String get(final NodeConfiguration.Member member, final String path)
    {
        try
        {
            return require(member, path);
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.debug("no answer from {}{}", member.httpEndpoint(), path, ex);
            return "";
        }
    }

    public static NodeStatus status(final NodeConfiguration.Member member)
    {
        return NodeStatus.parse(get(member, "/status"));
    }

    /** The status of a leader that a majority follows without this node; null if there is none. */
    static NodeStatus leaderOfPeers(final NodeConfiguration configuration)
    {
        return NodeStatus.leadership(configuration.members().stream()
            .map((member) -> member == configuration.self() ? NodeStatus.SILENT : status(member))
            .toList()).confirmed().orElse(null);
    }

    /** @throws IOException if the node does not answer; a FileNotFoundException if it has no such page. */
    public static String require(final NodeConfiguration.Member member, final String path) throws IOException
    {
        final HttpURLConnection connection = connect(member, path, TIMEOUT_MS);
        try (InputStream body = connection.getInputStream())
        {
            final byte[] bytes = body.readAllBytes();
            // The stream ends without an error if the node dies in the middle of its answer.
            if (bytes.length < connection.getContentLengthLong())
            {
                throw new EOFException(path + " ends after " + bytes.length + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /** Opens a page for streaming. */
    static InputStream open(final NodeConfiguration.Member member, final String path, final int readTimeoutMs)
        throws IOException
    {
        return connect(member, path, readTimeoutMs).getInputStream();
    }

    private static HttpURLConnection connect(
        final NodeConfiguration.Member member, final String path, final int readTimeoutMs) throws IOException
    {
        final HttpURLConnection connection =
            (HttpURLConnection)URI.create("http://" + member.httpEndpoint() + path).toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(readTimeoutMs);
        return connection;
    }

    /** Encodes a map for another node, one key and value per line. */
    static String text(final Map<Long, Long> numbers)
    {
        final StringBuilder text = new StringBuilder();
        numbers.forEach((key, value) -> text.append(key).append(' ').append(value).append('\n'));
        return text.toString();
    }

    static Map<Long, Long> numbers(final String text)
    {
        final Map<Long, Long> numbers = new TreeMap<>();
        text.lines().map((line) -> line.split(" ")).forEach((line) ->
            numbers.put(Long.valueOf(line[0]), Long.valueOf(line[1])));
        return numbers;
    }
}
