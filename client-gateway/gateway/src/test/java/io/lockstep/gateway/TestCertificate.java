package io.lockstep.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A self-signed certificate of 127.0.0.1 and its key, as PEM files, and a client's context that trusts it. */
public record TestCertificate(String certificateFile, String keyFile, SSLContext trustingContext)
{
    private static final String ALIAS = "gateway";
    private static final String PASSWORD = "changeit";

    public static TestCertificate create(final Path directory) throws Exception
    {
        return create(directory, "+0d", 90);
    }

    /** @param start of its validity, relative to now, such as {@code -5d}. */
    public static TestCertificate create(final Path directory, final String start, final int days) throws Exception
    {
        final Path file = Files.createDirectories(directory).resolve("keys.p12");
        final Process keytool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", ALIAS,
            "-keyalg", "EC", "-dname", "CN=gateway", "-ext", "san=ip:127.0.0.1", "-storetype", "PKCS12",
            "-startdate", start, "-validity", Integer.toString(days),
            "-storepass", PASSWORD, "-keystore", file.toString()).inheritIO().start();
        assertEquals(0, keytool.waitFor());
        final KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        return new TestCertificate(
            pem(directory, "CERTIFICATE", keys.getCertificate(ALIAS).getEncoded()),
            pem(directory, "PRIVATE KEY", keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded()),
            contextTrusting(keys));
    }

    /** Whether a local port serves this certificate to a new connection. */
    public boolean isServedAt(final int port)
    {
        try (SSLSocket socket = (SSLSocket)trustingContext.getSocketFactory().createSocket("127.0.0.1", port))
        {
            socket.startHandshake();
            // A resumed session would prove nothing.
            socket.getSession().invalidate();
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** Overwrites another certificate's files. */
    public void copyTo(final TestCertificate other) throws IOException
    {
        Files.write(Path.of(other.certificateFile), Files.readAllBytes(Path.of(certificateFile)));
        Files.write(Path.of(other.keyFile), Files.readAllBytes(Path.of(keyFile)));
    }

    private static String pem(final Path directory, final String kind, final byte[] encoded) throws IOException
    {
        return Files.writeString(
            directory.resolve(kind.replace(' ', '-') + ".pem"),
            "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(encoded) +
            "\n-----END " + kind + "-----\n").toString();
    }

    private static SSLContext contextTrusting(final KeyStore keys) throws Exception
    {
        final KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry(ALIAS, keys.getCertificate(ALIAS));
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
