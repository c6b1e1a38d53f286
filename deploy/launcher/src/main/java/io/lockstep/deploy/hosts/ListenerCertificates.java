package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.UsageFailure;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The certificates that gateways and feeds serve. A process reloads them while it runs, and keeps the old one if the
 * new one is unusable. So no restart shows a bad renewal, and it must be found before it reaches a host. Stateless.
 */
final class ListenerCertificates
{
    private static final List<String> LISTENERS = List.of("http", "fix", "websocket");
    private static final String CERTIFICATE = ".tls.certificate.file";
    private static final String KEY = ".tls.key.file";
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

    private ListenerCertificates()
    {
    }

    static boolean isReloaded(final String setting)
    {
        return LISTENERS.stream().anyMatch((it) -> setting.equals(it + CERTIFICATE) || setting.equals(it + KEY));
    }

    /** Checks each pair of files that the bundle carries, if it changes one of them. */
    static void requireUsable(final Bundle bundle, final Predicate<String> isChanged)
    {
        for (final Role role : bundle.roles())
        {
            final Map<String, String> settings = bundle.properties(role.settingsFile());
            for (final String listener : LISTENERS)
            {
                final List<String> paths = List.of(
                    settings.getOrDefault(listener + CERTIFICATE, ""), settings.getOrDefault(listener + KEY, ""));
                if (bundle.files().keySet().containsAll(paths) && paths.stream().anyMatch(isChanged))
                {
                    requireKey(bundle, paths.get(1), requireLeaf(bundle, paths.get(0)));
                }
            }
        }
    }

    private static X509Certificate requireLeaf(final Bundle bundle, final String path)
    {
        final String text = bundle.files().get(path).text();
        final List<byte[]> chain = blocks(text, "CERTIFICATE");
        final List<X509Certificate> parsed = new ArrayList<>();
        try
        {
            if (chain.isEmpty() || chain.size() != text.split("-----BEGIN CERTIFICATE", -1).length - 1)
            {
                throw new CertificateException("a certificate is missing or cut");
            }
            for (final byte[] encoded : chain)
            {
                parsed.add((X509Certificate)CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(encoded)));
            }
        }
        catch (final CertificateException ex)
        {
            throw failure(path, "must hold whole certificates in PEM: " + ex.getMessage());
        }
        final X509Certificate leaf = parsed.get(0);
        if (!SIGNATURES.containsKey(leaf.getPublicKey().getAlgorithm()))
        {
            throw failure(path, "must certify an RSA or EC key, not " + leaf.getPublicKey().getAlgorithm());
        }
        final Date now = new Date();
        if (now.before(leaf.getNotBefore()) || now.after(leaf.getNotAfter()))
        {
            throw failure(path,
                "is valid only from " + leaf.getNotBefore().toInstant() + " to " + leaf.getNotAfter().toInstant());
        }
        return leaf;
    }

    private static void requireKey(final Bundle bundle, final String path, final X509Certificate leaf)
    {
        final List<byte[]> keys = blocks(bundle.files().get(path).text(), "PRIVATE KEY");
        if (keys.isEmpty() || !belongsTo(keys.get(0), leaf))
        {
            throw failure(path, "must hold the private key of the certificate for " + leaf.getSubjectX500Principal() +
                ", unencrypted in PKCS#8 (BEGIN PRIVATE KEY)");
        }
    }

    private static boolean belongsTo(final byte[] key, final X509Certificate leaf)
    {
        final String algorithm = leaf.getPublicKey().getAlgorithm();
        final byte[] message = algorithm.getBytes(StandardCharsets.US_ASCII);
        try
        {
            final Signature signature = Signature.getInstance(SIGNATURES.get(algorithm));
            signature.initSign(KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(key)));
            signature.update(message);
            final byte[] signed = signature.sign();
            signature.initVerify(leaf.getPublicKey());
            signature.update(message);
            return signature.verify(signed);
        }
        catch (final GeneralSecurityException ex)
        {
            return false;
        }
    }

    private static List<byte[]> blocks(final String pem, final String label)
    {
        return Pattern.compile("-----BEGIN " + label + "-----([A-Za-z0-9+/\\s]+)[=\\s]*-----END " + label + "-----")
            .matcher(pem).results().map((final MatchResult it) -> it.group(1).replaceAll("\\s", ""))
            .filter((base64) -> 1 != base64.length() % 4).map(Base64.getDecoder()::decode).toList();
    }

    private static UsageFailure failure(final String path, final String fault)
    {
        return new UsageFailure("keys/" + Path.of(path).getFileName() + ": " + fault + ". No host was changed");
    }
}
