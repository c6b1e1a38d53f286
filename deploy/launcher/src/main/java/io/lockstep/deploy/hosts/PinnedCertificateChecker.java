package io.lockstep.deploy.hosts;

import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Accepts a gateway's own certificate at any address, because that names the public host and not the private address.
 * Any other certificate must pass this JVM's usual checks. Thread-safe.
 */
final class PinnedCertificateChecker extends X509ExtendedTrustManager
{
    private static final String BEGIN = "-----BEGIN CERTIFICATE-----";

    private final Certificate pinned;
    private final String origin;
    private final X509ExtendedTrustManager usual;

    private interface Check
    {
        void run() throws CertificateException;
    }

    private PinnedCertificateChecker(final Certificate pinned, final String origin)
        throws GeneralSecurityException
    {
        this.pinned = pinned;
        this.origin = origin;
        final TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore)null);
        usual = (X509ExtendedTrustManager)factory.getTrustManagers()[0];
    }

    /**
     * @param pem its first certificate is pinned. Without one, only the usual checks remain.
     * @param origin names the PEM file in an error.
     */
    static SSLContext context(final String pem, final String origin)
    {
        try
        {
            final SSLContext context = SSLContext.getInstance("TLS");
            final TrustManager checker = new PinnedCertificateChecker(firstCertificate(pem), origin);
            context.init(null, new TrustManager[]{checker}, null);
            return context;
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** The private key may come first in the same file. */
    private static Certificate firstCertificate(final String pem)
    {
        try
        {
            return CertificateFactory.getInstance("X.509").generateCertificate(
                new ByteArrayInputStream(pem.substring(Math.max(0, pem.indexOf(BEGIN))).getBytes(US_ASCII)));
        }
        catch (final CertificateException ex)
        {
            return null;
        }
    }

    private void check(final X509Certificate[] chain, final Check otherwise) throws CertificateException
    {
        try
        {
            if (!chain[0].equals(pinned))
            {
                otherwise.run();
            }
        }
        catch (final CertificateException ex)
        {
            throw new CertificateException(null == pinned ?
                "this machine cannot read the gateway's certificate from " + origin :
                "the gateway's certificate is not the one in " + origin, ex);
        }
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String authType, final SSLEngine engine)
        throws CertificateException
    {
        check(chain, () -> usual.checkServerTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String authType, final Socket socket)
        throws CertificateException
    {
        check(chain, () -> usual.checkServerTrusted(chain, authType, socket));
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String authType) throws CertificateException
    {
        check(chain, () -> usual.checkServerTrusted(chain, authType));
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String authType, final SSLEngine engine)
    {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String authType, final Socket socket)
    {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String authType)
    {
        throw new UnsupportedOperationException("only for clients");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers()
    {
        return usual.getAcceptedIssuers();
    }
}
