package io.lockstep.tools;

import io.lockstep.util.Digests;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import javax.crypto.Mac;

/** Signs gateway requests with one API key: HMAC-SHA256, in hex. Not thread-safe: it reuses its {@link Mac}. */
public final class RequestSigner
{
    private final String key;
    private final Mac mac;

    public RequestSigner(final ApiKey apiKey)
    {
        key = apiKey.name();
        mac = Digests.hmacSha256(apiKey.secret().getBytes(StandardCharsets.UTF_8));
    }

    /** The key's name, for the header X-MBX-APIKEY. */
    public String key()
    {
        return key;
    }

    /** Appends Binance's {@code signature} parameter to percent-encoded parameters. */
    public String sign(final String params)
    {
        return params + "&signature=" + signature(params);
    }

    /** Returns the value of Binance's {@code signature} parameter. The payload is the query followed by the body. */
    public String signature(final String payload)
    {
        return HexFormat.of().formatHex(mac.doFinal(payload.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the value of the {@code routeSignature} parameter, which also covers the method and the path. */
    public String routeSignature(final String method, final String path, final String query, final String body)
    {
        return signature(String.join("\n", "lockstep-route", method, path, query, body));
    }
}
