package io.lockstep.node.integrity;

import io.lockstep.node.integrity.FrameSource.Outcome;
import io.lockstep.util.Digests;

import javax.crypto.Mac;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Encodes the requests for frames that nodes send to each other's status ports. Monitoring reaches those ports too, and
 * the log has secrets. So a request carries an HMAC under the nodes' secret. The answer's HMAC covers the request's
 * nonce, so it cannot be replayed. Thread-safe.
 */
public final class FrameProtocol
{
    public static final String PAGE = "/frames";

    private static final int MAC_LENGTH = 32;
    private static final Pattern QUERY = Pattern.compile("(history=([\\w-]{0,64})&stream=(\\d{1,9})" +
        "&from=(\\d{1,18})&to=(\\d{1,18})&term=(-1|\\d{1,18})&base=(\\d{1,18})&committed=(true|false)" +
        "&nonce=[0-9a-f]{16})&mac=([0-9a-f]{64})");

    private final List<byte[]> keys;

    /** Reads a page of a peer's status server. */
    public interface Transport
    {
        byte[] get(String path) throws IOException;
    }

    /** @param keys for this purpose only. It asks with the first, and answers any, as a rotation needs. */
    public FrameProtocol(final List<byte[]> keys)
    {
        this.keys = List.copyOf(keys);
    }

    /** A source that asks a peer. A peer of release 0.7.0 or earlier is {@code SILENT}. */
    public FrameSource client(final String name, final Transport transport)
    {
        return new FrameSource()
        {
            @Override
            public String name()
            {
                return name;
            }

            @Override
            public Answer read(final Request request)
            {
                final String query = query(request);
                try
                {
                    return decode(query, transport.get(PAGE + "?" + query));
                }
                catch (final IOException ex)
                {
                    return Answer.of(Outcome.SILENT);
                }
            }
        };
    }

    private String query(final FrameSource.Request request)
    {
        final String fields = "history=" + request.restoreId() + "&stream=" + request.streamId() +
            "&from=" + request.from() + "&to=" + request.to() + "&term=" + request.termId() +
            "&base=" + request.termBase() + "&committed=" + request.isCommitted() +
            "&nonce=" + HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        return fields + "&mac=" + HexFormat.of().formatHex(mac(keys.get(0), fields, new byte[0], 0));
    }

    private FrameSource.Answer decode(final String query, final byte[] body) throws IOException
    {
        final int length = body.length - MAC_LENGTH;
        if (length < 1 ||
            !MessageDigest.isEqual(
                mac(keys.get(0), query, body, length), Arrays.copyOfRange(body, length, body.length)))
        {
            throw new IOException("the answer has a wrong HMAC");
        }
        return new FrameSource.Answer(FrameSource.Outcome.values()[body[0]], Arrays.copyOfRange(body, 1, length));
    }

    /** Returns null unless the query is well-formed, and was made with a key. */
    FrameSource.Request parse(final String query)
    {
        final Matcher it = QUERY.matcher(String.valueOf(query));
        if (!it.matches() || keyOf(query).isEmpty())
        {
            return null;
        }
        return new FrameSource.Request(it.group(2), Integer.parseInt(it.group(3)), Long.parseLong(it.group(4)),
            Long.parseLong(it.group(5)), Long.parseLong(it.group(6)), Long.parseLong(it.group(7)),
            Boolean.parseBoolean(it.group(8)));
    }

    private Optional<byte[]> keyOf(final String query)
    {
        final Matcher it = QUERY.matcher(query);
        return keys.stream().filter((key) -> it.matches() &&
            MessageDigest.isEqual(mac(key, it.group(1), new byte[0], 0), HexFormat.of().parseHex(it.group(9))))
            .findFirst();
    }

    /** @param query one that {@link #parse} has accepted. */
    byte[] encode(final String query, final FrameSource.Answer answer)
    {
        final ByteBuffer body = ByteBuffer.allocate(1 + answer.frames().length + MAC_LENGTH)
            .put((byte)answer.outcome().ordinal()).put(answer.frames());
        return body.put(mac(keyOf(query).orElseThrow(), query, body.array(), body.position())).array();
    }

    private static byte[] mac(final byte[] key, final String query, final byte[] body, final int length)
    {
        final Mac mac = Digests.hmacSha256(key);
        mac.update(query.getBytes(StandardCharsets.US_ASCII));
        mac.update(body, 0, length);
        return mac.doFinal();
    }
}
