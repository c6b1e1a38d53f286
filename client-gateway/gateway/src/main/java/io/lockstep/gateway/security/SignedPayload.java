package io.lockstep.gateway.security;

import io.lockstep.gateway.error.ApiErrors;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The bytes that a client has signed, undecoded and without the signature itself. Immutable. There are two schemes:
 * <ul>
 * <li>{@code signature}, Binance's, covers the query and then the body;</li>
 * <li>{@code routeSignature} covers a tag, the method, the path and the query, each ended by a line feed, and then the
 * body. A request line has no line feed, so the framing is unambiguous.</li>
 * </ul>
 *
 * @param query       the signed bytes before the body.
 * @param body        raw bytes of the body without the signature.
 * @param signature   as it was sent, or null when the request is not signed.
 * @param coversRoute whether it is a route signature.
 */
public record SignedPayload(byte[] query, byte[] body, String signature, boolean coversRoute)
{
    private static final String PLAIN = "signature";
    private static final String ROUTE = "routeSignature";
    private static final String ROUTE_TAG = "lockstep-route\n";

    /** A payload in Binance's scheme. */
    public SignedPayload(final byte[] query, final byte[] body, final String signature)
    {
        this(query, body, signature, false);
    }

    /**
     * Splits an HTTP request into its signature, of either scheme, and the signed bytes. All arguments are as received,
     * without decoding.
     *
     * @param isForm whether the body is a form, which may contain the signature; a JSON body is signed unchanged.
     */
    public static SignedPayload of(
        final String method, final String path, final String rawQuery, final byte[] rawBody, final boolean isForm)
    {
        final String form = isForm ? new String(rawBody, StandardCharsets.ISO_8859_1) : "";
        final String plain = signatureOf(PLAIN, rawQuery, form);
        final String route = signatureOf(ROUTE, rawQuery, form);
        final String query = withoutSignature(rawQuery);
        final byte[] body = isForm ? latin(withoutSignature(form)) : rawBody;
        if (null == route)
        {
            return new SignedPayload(latin(query), body, plain);
        }
        if (null != plain)
        {
            throw ApiErrors.notRequired(PLAIN, "send signature or routeSignature, not both");
        }
        return new SignedPayload(latin(ROUTE_TAG + method + '\n' + path + '\n' + query + '\n'), body, route, true);
    }

    /** Returns the signed query and body as one new array. */
    public byte[] joined()
    {
        final byte[] bytes = Arrays.copyOf(query, query.length + body.length);
        System.arraycopy(body, 0, bytes, query.length, body.length);
        return bytes;
    }

    /**
     * Removes the signature parameter and its separator from percent-encoded parameters, leaving all other bytes
     * unchanged.
     */
    public static String withoutSignature(final String raw)
    {
        return without(ROUTE, without(PLAIN, raw));
    }

    /**
     * Whether a payload in Binance's scheme starts with the route tag, which makes it invalid. That scheme signs
     * arbitrary bytes, so the signed text of a route signature could otherwise be replayed as a request body, with the
     * same signature.
     */
    boolean mimicsRoute()
    {
        boolean mimics = !coversRoute && query.length + body.length >= ROUTE_TAG.length();
        for (int i = 0; mimics && i < ROUTE_TAG.length(); i++)
        {
            mimics = ROUTE_TAG.charAt(i) == (i < query.length ? query[i] : body[i - query.length]);
        }
        return mimics;
    }

    private static String without(final String name, final String raw)
    {
        final int start = find(name, raw, 0);
        if (start < 0)
        {
            return raw;
        }
        final int separator = raw.indexOf('&', start);
        if (separator < 0)
        {
            return 0 == start ? "" : raw.substring(0, start - 1);
        }
        return raw.substring(0, start) + raw.substring(separator + 1);
    }

    private static String signatureOf(final String name, final String query, final String form)
    {
        final String inQuery = valueOf(name, query);
        final String inForm = valueOf(name, form);
        return null == inQuery ? inForm : inQuery;
    }

    private static String valueOf(final String name, final String raw)
    {
        final int start = find(name, raw, 0);
        if (start < 0)
        {
            return null;
        }
        if (find(name, raw, start + 1) >= 0)
        {
            throw ApiErrors.repeated(name);
        }
        final int separator = raw.indexOf('&', start);
        final String value = raw.substring(start + name.length() + 1, separator < 0 ? raw.length() : separator);
        return value.isEmpty() ? null : value;
    }

    private static int find(final String name, final String raw, final int from)
    {
        int at = raw.indexOf(name, from);
        while (at >= 0 && !((0 == at || '&' == raw.charAt(at - 1)) && raw.startsWith("=", at + name.length())))
        {
            at = raw.indexOf(name, at + 1);
        }
        return at;
    }

    private static byte[] latin(final String text)
    {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
