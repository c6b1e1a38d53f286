package io.lockstep.settings;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The password and TLS settings for connecting to Kafka or the CQL store; both are optional. The files are reread for
 * each connection, so a password or certificate can be rotated without a restart. Immutable.
 */
public final class StoreCredentials
{
    private static final char[] IN_MEMORY = new char[0];
    private static final Pattern PRIVATE_KEY =
        Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

    private final Keys keys;
    private final SettingValues values;

    /** The values of an on/off setting. */
    private enum Switch
    {
        OFF,
        ON
    }

    /** The configuration keys for one store's password and TLS settings. Immutable. */
    public static final class Keys
    {
        private final Setting<Path> keyFile;
        private final Setting<Switch> tls;
        private final Setting<Path> authoritiesFile;
        private final Setting<Path> certificateFile;
        private final Setting<Path> certificateKeyFile;

        /** Declares the keys, with {@code store} as their prefix. */
        public Keys(final Settings settings, final String store)
        {
            keyFile = settings.addOptional(store + ".key.file", Rule.readableFile(), "none",
                "file with one line <user>:<password>; without it no password is sent");
            tls = settings.add(store + ".tls", Rule.choice(Switch.class), "off",
                "on: use TLS, and verify each server's certificate and host name");
            authoritiesFile = settings.addOptional(store + ".tls.ca.file", Rule.readableFile(), "Java's trust store",
                "PEM certificates of the CAs that may sign the servers' certificates");
            certificateFile = settings.addOptional(store + ".tls.certificate.file", Rule.readableFile(), "none",
                "PEM client certificate chain for mutual TLS, leaf certificate first");
            certificateKeyFile = settings.addOptional(store + ".tls.key.file", Rule.readableFile(), "none",
                "PEM private key of the client certificate, in PKCS#8");
        }

        /**
         * Validates the values and reads every file once.
         *
         * @throws SettingsException naming the key; the message never contains a secret.
         */
        public StoreCredentials of(final SettingValues values)
        {
            final StoreCredentials access = new StoreCredentials(this, values);
            values.requireBothOrNone(certificateFile, certificateKeyFile);
            for (final Setting<Path> file : List.of(authoritiesFile, certificateFile))
            {
                if (null != values.get(file) && !access.isEncrypted())
                {
                    throw values.error(file, "has no effect while " + tls.name() + " is off");
                }
            }
            access.login();
            access.sslContext();
            return access;
        }
    }

    private StoreCredentials(final Keys keys, final SettingValues values)
    {
        this.keys = keys;
        this.values = values;
    }

    /** Returns the user and password, or null when none is configured. */
    public KeyLine login()
    {
        final Path file = values.get(keys.keyFile);
        try
        {
            return null == file ? null : KeyLine.read(file);
        }
        catch (final IOException ex)
        {
            throw values.error(keys.keyFile, "cannot be read: " + file);
        }
        catch (final SettingsException ex)
        {
            throw values.error(keys.keyFile, ex.getMessage());
        }
    }

    public boolean isEncrypted()
    {
        return Switch.ON == values.get(keys.tls);
    }

    /** Returns the trusted CA certificates as PEM, or null to use Java's default trust store. */
    public String authorities()
    {
        return text(keys.authoritiesFile);
    }

    /** Returns this process's client certificate chain as PEM, or null. */
    public String certificates()
    {
        return text(keys.certificateFile);
    }

    /** Returns the private key of the client certificate as PEM, or null. */
    public String certificateKey()
    {
        return text(keys.certificateKeyFile);
    }

    /** Returns the security settings of a Kafka client, given the SASL mechanism as Kafka spells it. */
    public Map<String, Object> kafkaSettings(final String mechanism)
    {
        final Map<String, Object> settings = new HashMap<>();
        final KeyLine login = login();
        settings.put("security.protocol", (null == login ? "" : "SASL_") + (isEncrypted() ? "SSL" : "PLAINTEXT"));
        if (null != login)
        {
            final String module = "PLAIN".equals(mechanism) ? "plain.Plain" : "scram.Scram";
            settings.put("sasl.mechanism", mechanism);
            settings.put("sasl.jaas.config", "org.apache.kafka.common.security." + module +
                "LoginModule required username=" + quoted(login.name()) + " password=" + quoted(login.secret()) + ';');
        }
        if (isEncrypted() && null != authorities())
        {
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.certificates", authorities());
        }
        if (isEncrypted() && null != certificates())
        {
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.certificate.chain", certificates());
            settings.put("ssl.keystore.key", certificateKey());
        }
        return settings;
    }

    private static String quoted(final String text)
    {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private String text(final Setting<Path> setting)
    {
        final Path file = values.get(setting);
        try
        {
            return null == file ? null : TextFile.read(file).text();
        }
        catch (final IOException | SettingsException ex)
        {
            throw values.error(setting, "cannot be read as text: " + file);
        }
    }

    /** Builds an SSL context from the configured files. Returns null when TLS is off. */
    public SSLContext sslContext()
    {
        if (!isEncrypted())
        {
            return null;
        }
        try
        {
            final SSLContext context = SSLContext.getInstance("TLS");
            final TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted());
            final KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            own.init(own(), IN_MEMORY);
            context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        }
        catch (final GeneralSecurityException | IOException ex)
        {
            throw values.error(keys.tls, "cannot be set up: " + ex.getMessage());
        }
    }

    private KeyStore trusted() throws GeneralSecurityException, IOException
    {
        if (null == values.get(keys.authoritiesFile))
        {
            return null;
        }
        final KeyStore store = empty();
        for (final Certificate certificate : read(keys.authoritiesFile))
        {
            store.setCertificateEntry(Integer.toString(store.size()), certificate);
        }
        return store;
    }

    private KeyStore own() throws GeneralSecurityException, IOException
    {
        final KeyStore store = empty();
        if (null != values.get(keys.certificateFile))
        {
            final Certificate[] chain = read(keys.certificateFile).toArray(new Certificate[0]);
            store.setKeyEntry("own", privateKey(chain[0].getPublicKey().getAlgorithm()), IN_MEMORY, chain);
        }
        return store;
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException
    {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private Collection<? extends Certificate> read(final Setting<Path> setting) throws GeneralSecurityException
    {
        final String text = text(setting);
        final int begin = text.indexOf("-----BEGIN CERTIFICATE-----");
        if (begin < 0)
        {
            throw values.error(setting, "must hold PEM certificates, and there is none in " + values.get(setting));
        }
        try
        {
            return CertificateFactory.getInstance("X.509").generateCertificates(
                new ByteArrayInputStream(text.substring(begin).getBytes(StandardCharsets.UTF_8)));
        }
        catch (final GeneralSecurityException ex)
        {
            throw values.error(
                setting, "must hold PEM certificates; one in " + values.get(setting) + " cannot be read: " +
                ex.getMessage());
        }
    }

    private PrivateKey privateKey(final String algorithm) throws GeneralSecurityException
    {
        final Matcher matcher = PRIVATE_KEY.matcher(certificateKey());
        if (matcher.find())
        {
            try
            {
                return KeyFactory.getInstance(algorithm).generatePrivate(
                    new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(matcher.group(1))));
            }
            catch (final InvalidKeySpecException ignore)
            {
                // Reported below without the cause, which could reveal key material.
            }
        }
        throw values.error(keys.certificateKeyFile, "must hold a private key in PKCS#8 (BEGIN PRIVATE KEY) that " +
            "belongs to an " + algorithm + " certificate: " + values.get(keys.certificateKeyFile));
    }
}
