package io.lockstep.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A self-signed certificate of 127.0.0.1 and its key, as PEM files, and a client's context that trusts it. */
public record TestCertificate(String certificateFile, String keyFile, SSLContext trustingContext)
{
    private static final String ALIAS = "gateway";
    private static final String PASSWORD = "changeit";

    public static TestCertificate create(final Path directory) throws Exception
    {
        final Path file = directory.resolve("keys.p12");
        final Process keytool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", ALIAS,
            "-keyalg", "EC", "-dname", "CN=gateway", "-ext", "san=ip:127.0.0.1", "-storetype", "PKCS12",
            "-storepass", PASSWORD, "-keystore", file.toString()).inheritIO().start();
        assertEquals(0, keytool.waitFor());
        final KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        return new TestCertificate(
            pem(directory, "CERTIFICATE", keys.getCertificate(ALIAS).getEncoded()),
            pem(directory, "PRIVATE KEY", keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded()),
            contextTrusting(keys));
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
