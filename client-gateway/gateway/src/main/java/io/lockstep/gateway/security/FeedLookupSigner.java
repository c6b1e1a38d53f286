package io.lockstep.gateway.security;

import io.lockstep.client.PrincipalKey;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Signs and verifies a gateway's query to a feed for the public id of an order. Both use the feed's cluster key, which
 * gives a gateway no right that its own key lacks. Thread-safe.
 */
public final class FeedLookupSigner
{
    /** The path on the feed's status port. */
    public static final String PATH = "/publicId";

    private static final Pattern QUERY =
        Pattern.compile("accountId=(\\d{1,19})&orderId=(\\d{1,19})&eventSeq=(\\d{1,19})&signature=[0-9a-f]{64}");

    private final PrincipalKey key;

    /** @param minEventSeq the feed answers once it has this event. */
    public record Query(long accountId, long orderId, long minEventSeq)
    {
    }

    public FeedLookupSigner(final PrincipalKey key)
    {
        this.key = key;
    }

    /** Returns the query string. */
    public String sign(final Query query)
    {
        return sign(
            "accountId=" + query.accountId() + "&orderId=" + query.orderId() + "&eventSeq=" + query.minEventSeq());
    }

    /** Appends the signature to a query string. */
    public String sign(final String text)
    {
        // The prefix provides domain separation: a lookup signature can never be a valid response to a node's
        // authentication challenge.
        final byte[] signature = key.onChallenge(("lockstep feed lookup " + text).getBytes(StandardCharsets.UTF_8));
        return text + "&signature=" + HexFormat.of().formatHex(signature);
    }

    /** Returns null unless the query string comes from {@link #sign}. */
    public Query verify(final String text)
    {
        final Matcher fields = QUERY.matcher(text);
        if (!fields.matches())
        {
            return null;
        }
        // A number above Long.MAX_VALUE becomes negative. It is then formatted differently, so the comparison below
        // rejects it.
        final Query query = new Query(Long.parseUnsignedLong(fields.group(1)), Long.parseUnsignedLong(fields.group(2)),
            Long.parseUnsignedLong(fields.group(3)));
        return MessageDigest.isEqual(
            sign(query).getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8)) ? query : null;
    }
}
