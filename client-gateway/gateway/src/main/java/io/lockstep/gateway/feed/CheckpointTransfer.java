package io.lockstep.gateway.feed;

import io.lockstep.gateway.http.RawRequest;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.settings.Endpoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Copies a feed's newest checkpoint to a new feed, which thus joins its session without reading all events. A response
 * has the checkpoint's id, a space, and one chunk in base64. An empty chunk is the end. Stateless.
 */
final class CheckpointTransfer
{
    static final String PATH = "/checkpoint";

    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointTransfer.class);
    private static final Pattern QUERY = Pattern.compile("(id=(\\d{1,18})&offset=(\\d{1,18}))&signature=\\w+");
    private static final Pattern RESPONSE = Pattern.compile("(\\d{1,18}) ([A-Za-z0-9+/=]*+)");
    private static final int CHUNK_BYTES = 256 * 1024;
    private static final int TIMEOUT_MS = 3_000;

    private CheckpointTransfer()
    {
    }

    /** A checkpoint has account ids and hidden quantities, so the query must be signed. */
    static void serve(
        final CheckpointStore store,
        final List<FeedLookupSigner> signers,
        final RawRequest request,
        final ReplySink sink)
    {
        final Matcher query = QUERY.matcher(request.rawQuery());
        if (!query.matches() || signers.stream().noneMatch((signer) -> MessageDigest.isEqual(
            signer.sign(query.group(1)).getBytes(StandardCharsets.UTF_8),
            query.group().getBytes(StandardCharsets.UTF_8))))
        {
            sink.send(403, FeedDispatcher.TEXT, "the query is not signed with this feed's cluster.key.file\n");
            return;
        }
        try
        {
            final long wanted = Long.parseLong(query.group(2));
            final long id = 0 == wanted ? store.newestId() : wanted;
            final byte[] chunk = store.read(id, Long.parseLong(query.group(3)), CHUNK_BYTES);
            sink.send(200, FeedDispatcher.TEXT, id + " " + Base64.getEncoder().encodeToString(chunk));
        }
        catch (final IOException ex)
        {
            sink.send(404, FeedDispatcher.TEXT, "the feed has no such checkpoint\n");
        }
    }

    /**
     * Fills an empty store with the checkpoint of the first peer that has one. That checkpoint is verified in the same
     * way as a local one.
     */
    static void seed(final CheckpointStore store, final List<Endpoint> peers, final FeedLookupSigner signer)
        throws IOException
    {
        for (int i = 0; i < peers.size() && 0 == store.newestId(); i++)
        {
            try
            {
                store.adopt(fetch(peers.get(i), signer));
                LOGGER.info("copied the checkpoint of {}", peers.get(i));
            }
            catch (final IOException | IllegalArgumentException ex)
            {
                LOGGER.info("cannot copy a checkpoint from {}: {}", peers.get(i), ex.getClass().getSimpleName());
            }
        }
    }

    private static byte[] fetch(final Endpoint peer, final FeedLookupSigner signer) throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        String id = "0";
        while (true)
        {
            final URLConnection connection =
                URI.create("http://" + peer + PATH + "?" + signer.sign("id=" + id + "&offset=" + bytes.size()))
                    .toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            try (InputStream in = connection.getInputStream())
            {
                final Matcher response =
                    RESPONSE.matcher(new String(in.readNBytes(2 * CHUNK_BYTES), StandardCharsets.US_ASCII));
                if (!response.matches())
                {
                    throw new IOException("not a chunk of a checkpoint");
                }
                if (response.group(2).isEmpty())
                {
                    return bytes.toByteArray();
                }
                id = response.group(1);
                bytes.writeBytes(Base64.getDecoder().decode(response.group(2)));
            }
        }
    }
}
