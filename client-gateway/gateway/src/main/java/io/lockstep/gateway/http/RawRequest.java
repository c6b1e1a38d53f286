package io.lockstep.gateway.http;

import io.lockstep.gateway.security.SignedPayload;

import java.net.InetAddress;

/**
 * An HTTP request as it was received. A header that is absent is null.
 *
 * @param path not decoded.
 * @param rawQuery the text after the question mark, not decoded; empty if there is none.
 * @param apiKey the header {@code X-MBX-APIKEY}.
 * @param timeUnit the header {@code X-MBX-TIME-UNIT}.
 * @param body empty if there is none.
 * @param address of the client; null if unknown.
 */
public record RawRequest(
    String method,
    String path,
    String rawQuery,
    String apiKey,
    String contentType,
    String timeUnit,
    String accept,
    byte[] body,
    InetAddress address)
{
    private static final String JSON = "application/json";

    public SignedPayload signedPayload()
    {
        return SignedPayload.of(method, path, rawQuery, body, !hasJson());
    }

    /**
     * Whether the body is JSON and not a form. The content decides, because clients mislabel both: Hummingbot sends its
     * forms as {@code application/json}, and {@code curl -d} sends JSON as a form.
     */
    public boolean hasJson()
    {
        int at = 0;
        while (at < body.length && body[at] <= ' ' && body[at] >= 0)
        {
            at++;
        }
        if (at < body.length && ('{' == body[at] || '[' == body[at]))
        {
            return true;
        }
        return body.length > 0 && null != contentType &&
            contentType.regionMatches(true, 0, JSON, 0, JSON.length()) && !startsWithParameter();
    }

    private boolean startsWithParameter()
    {
        int at = 0;
        while (at < body.length && (Character.isLetterOrDigit((char)(body[at] & 0xFF)) || '_' == body[at]))
        {
            at++;
        }
        return at > 0 && at < body.length && '=' == body[at];
    }
}
