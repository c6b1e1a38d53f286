package io.lockstep.settlement;

import io.lockstep.settlement.cql.ScyllaCommand;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;

/** A self-signed certificate for 127.0.0.1, as a PKCS12 keystore with its private key and as a PEM file without. */
public record TestCertificate(Path keystore, Path pemFile)
{
    /** Of every keystore. */
    public static final String PASSWORD = "changeit";

    /**
     * @param directory for the files.
     * @param name      of both.
     * @return a new one.
     * @throws Exception when it cannot be made.
     */
    public static TestCertificate create(final Path directory, final String name) throws Exception
    {
        final Path keystore = directory.resolve(name + ".p12");
        // ScyllaDB cannot read an EC key as Java writes it.
        final String algorithm = ScyllaCommand.isSet() ? "RSA" : "EC";
        final Process keytool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", name,
            "-keyalg", algorithm, "-dname", "CN=" + name, "-ext", "san=ip:127.0.0.1", "-storetype", "PKCS12",
            "-storepass", PASSWORD, "-keystore", keystore.toString()).inheritIO().start();
        if (0 != keytool.waitFor())
        {
            throw new IOException("keytool ended with " + keytool.exitValue());
        }
        return new TestCertificate(keystore, Files.writeString(
            directory.resolve(name + ".pem"), pem(keystore, name)));
    }

    /** Writes the private key as a PEM file. */
    public Path keyFile() throws IOException
    {
        try
        {
            final KeyStore keys = KeyStore.getInstance(keystore.toFile(), PASSWORD.toCharArray());
            final byte[] key = keys.getKey(keys.aliases().nextElement(), PASSWORD.toCharArray()).getEncoded();
            return Files.writeString(Path.of(pemFile + ".key"), "-----BEGIN PRIVATE KEY-----\n" +
                Base64.getMimeEncoder().encodeToString(key) + "\n-----END PRIVATE KEY-----\n");
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IOException(ex);
        }
    }

    private static String pem(final Path keystore, final String name) throws IOException, GeneralSecurityException
    {
        final KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream input = Files.newInputStream(keystore))
        {
            keys.load(input, PASSWORD.toCharArray());
        }
        return "-----BEGIN CERTIFICATE-----\n" +
            Base64.getMimeEncoder().encodeToString(keys.getCertificate(name).getEncoded()) +
            "\n-----END CERTIFICATE-----\n";
    }
}
