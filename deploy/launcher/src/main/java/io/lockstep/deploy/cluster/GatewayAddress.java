package io.lockstep.deploy.cluster;

import java.net.HttpURLConnection;
import java.net.URI;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * Where a gateway is, and how a client recognises it.
 *
 * @param tls null for this JVM's default.
 */
public record GatewayAddress(URI uri, SSLContext tls)
{
    public GatewayAddress(final URI uri)
    {
        this(uri, null);
    }

    /** Makes a connection to this gateway use {@link #tls}. */
    public void secure(final HttpURLConnection connection)
    {
        if (null != tls && connection instanceof HttpsURLConnection https)
        {
            https.setSSLSocketFactory(tls.getSocketFactory());
        }
    }
}
