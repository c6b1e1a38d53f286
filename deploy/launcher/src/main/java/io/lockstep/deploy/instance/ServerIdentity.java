package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.restore.DurableFiles;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A server's certificate, its private key, and the certificate of the CA that signed it. The CA's key
 * is discarded after this one signature, so a program that trusts the CA trusts nothing else. Immutable.
 */
public final class ServerIdentity
{
    private static final String CA = "ca";
    private static final String SERVER = "server";
    /** The format demands a password. The file's mode is the protection. */
    private static final String PASSWORD = "lockstep";
    private static final int PEM_LINE_LENGTH = 64;

    private final KeyStore store;

    private ServerIdentity(final KeyStore store)
    {
        this.store = store;
    }

    public static ServerIdentity read(final Path file) throws IOException, GeneralSecurityException
    {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file))
        {
            store.load(in, PASSWORD.toCharArray());
        }
        return new ServerIdentity(store);
    }

    /** Reads the file, or replaces it if it is missing, corrupt, expired or for other names. */
    public static ServerIdentity readOrIssue(final Path file, final List<String> names)
        throws IOException, GeneralSecurityException
    {
        if (!isUsable(file, names))
        {
            issue(file, names);
        }
        return read(file);
    }

    public SSLContext tlsContext() throws GeneralSecurityException
    {
        final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    public String caPem() throws GeneralSecurityException
    {
        return pem("CERTIFICATE", ca().getEncoded());
    }

    /** The server's certificate and private key. */
    public String serverPem() throws GeneralSecurityException
    {
        return pem("CERTIFICATE", store.getCertificate(SERVER).getEncoded()) +
            pem("PRIVATE KEY", store.getKey(SERVER, PASSWORD.toCharArray()).getEncoded());
    }

    /** A trust store in the JKS format, which every Java reads without a password. */
    public byte[] javaTrustStore() throws IOException, GeneralSecurityException
    {
        final KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry(CA, ca());
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        trusted.store(bytes, "changeit".toCharArray());
        return bytes.toByteArray();
    }

    private Certificate ca() throws GeneralSecurityException
    {
        return store.getCertificateChain(SERVER)[1];
    }

    private static boolean isUsable(final Path file, final List<String> names)
    {
        try
        {
            final X509Certificate certificate = (X509Certificate)read(file).store.getCertificate(SERVER);
            certificate.checkValidity();
            return certificate.getSubjectAlternativeNames().stream().map((name) -> name.get(1)).toList().equals(names);
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            return false;
        }
    }

    private static void issue(final Path file, final List<String> names) throws IOException, GeneralSecurityException
    {
        final Path folder = file.resolveSibling("issuing");
        final Path draft = folder.resolve("draft.p12");
        final Path result = folder.resolve("result.p12");
        DirectoryTree.delete(folder);
        try
        {
            // Creates the folder too, for its owner only.
            SecretFile.create(result, "");
            generate(draft, "-alias", CA, "-dname", "CN=Lockstep test CA", "-ext", "bc:critical=ca:true,pathlen:0",
                "-ext", "ku:critical=keyCertSign,cRLSign");
            generate(draft, "-alias", SERVER, "-dname", "CN=Lockstep test exchange", "-signer", CA,
                "-ext", "ku:critical=digitalSignature", "-ext", "eku=serverAuth",
                "-ext", names.stream().map((name) -> (name.matches("[0-9.]+") ? "ip:" : "dns:") + name)
                    .collect(Collectors.joining(",", "san=", "")));
            final KeyStore store = read(draft).store;
            store.deleteEntry(CA);
            try (OutputStream out = Files.newOutputStream(result))
            {
                store.store(out, PASSWORD.toCharArray());
            }
            DurableFiles.rename(result, file);
        }
        finally
        {
            DirectoryTree.delete(folder);
        }
    }

    /** The JDK has no public API that signs a certificate. */
    private static void generate(final Path keyStore, final String... options) throws IOException
    {
        final List<String> command = new ArrayList<>(List.of(
            JavaHomes.ours().resolveSibling("keytool").toString(), "-J-XX:TieredStopAtLevel=1", "-J-XX:-UsePerfData",
            "-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-startdate", "-2d", "-validity", "3650",
            "-storetype", "PKCS12", "-keystore", keyStore.toString(), "-storepass", PASSWORD));
        command.addAll(List.of(options));
        final Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        keytool.getOutputStream().close();
        final String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (0 != keytool.onExit().join().exitValue())
        {
            throw new CommandFailure("keytool cannot create a certificate: " + output.strip());
        }
    }

    private static String pem(final String label, final byte[] der)
    {
        return "-----BEGIN " + label + "-----\n" +
            Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[]{'\n'}).encodeToString(der) +
            "\n-----END " + label + "-----\n";
    }
}
