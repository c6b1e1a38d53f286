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
    public SignedPayload signedPayload()
    {
        return SignedPayload.of(method, path, rawQuery, body, !hasJson());
    }

    public boolean hasJson()
    {
        int at = 0;
        while (at < body.length && body[at] <= ' ' && body[at] >= 0)
        {
            at++;
        }
        final boolean isObject = at < body.length && ('{' == body[at] || '[' == body[at]);
        if (null == contentType)
        {
            return isObject;
        }
        return contentType.regionMatches(true, 0, "application/json", 0, 16) ? body.length > 0 :
            isObject && !contentType.regionMatches(true, 0, "application/x-www-form-urlencoded", 0, 33);
    }
}
