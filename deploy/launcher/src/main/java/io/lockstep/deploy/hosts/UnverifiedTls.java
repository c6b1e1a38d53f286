package io.lockstep.deploy.hosts;

import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Accepts any certificate, for reading a gateway's status pages only. Its certificate names the public host, not the
 * private address. The request has no secret, and the other processes' pages are plain HTTP.
 */
final class UnverifiedTls implements X509TrustManager
{
    private UnverifiedTls()
    {
    }

    static void apply(final HttpURLConnection connection)
    {
        if (connection instanceof HttpsURLConnection https)
        {
            try
            {
                final SSLContext context = SSLContext.getInstance("TLS");
                context.init(null, new TrustManager[]{new UnverifiedTls()}, null);
                https.setSSLSocketFactory(context.getSocketFactory());
                https.setHostnameVerifier((name, session) -> true);
            }
            catch (final GeneralSecurityException ex)
            {
                throw new IllegalStateException(ex);
            }
        }
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String authType)
    {
        throw new UnsupportedOperationException("only for clients");
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String authType)
    {
    }

    @Override
    public X509Certificate[] getAcceptedIssuers()
    {
        return new X509Certificate[0];
    }
}
