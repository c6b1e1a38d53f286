package io.lockstep.tools;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/** TLS for a tool that connects to a gateway with a self-signed certificate. Stateless. */
public final class ClientTls
{
    private ClientTls()
    {
    }

    /** Returns a context that trusts only the first certificate of a PEM file. */
    public static SSLContext trusting(final Path certificateFile)
    {
        try (InputStream pem = Files.newInputStream(certificateFile))
        {
            final KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (final Certificate certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem))
            {
                trusted.setCertificateEntry("gateway" + trusted.size(), certificate);
            }
            if (0 == trusted.size())
            {
                throw new ToolException(certificateFile + " has no certificate");
            }
            final TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        }
        catch (final GeneralSecurityException | IOException ex)
        {
            throw new ToolException("cannot read the certificate " + certificateFile + ": " + ex, ex);
        }
    }
}
