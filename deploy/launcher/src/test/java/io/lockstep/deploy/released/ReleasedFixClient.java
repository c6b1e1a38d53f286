package io.lockstep.deploy.released;

import io.lockstep.deploy.demo.HttpApi;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.RequestSigner;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** A plain FIX 4.4 session. In the fields that it sends, | stands for the separator. */
final class ReleasedFixClient implements AutoCloseable
{
    private static final int TIMEOUT_MS = 60_000;
    private static final char SEPARATOR = 1;
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss").withZone(ZoneOffset.UTC);
    /** The types of a Logout and of the rejects. */
    private static final Set<String> ENDS = Set.of("3", "5", "9", "j");

    private final Path keys;
    private final String senderId;
    private final Socket socket;
    private final InputStream in;
    private long lastSent;

    /**
     * Connects to the order entry port.
     *
     * @param lastSent the sequence number after which the session continues.
     */
    ReleasedFixClient(final Instance instance, final String senderId, final long lastSent)
        throws IOException, GeneralSecurityException
    {
        this(instance, instance.settings().ports().fixOrderEntry(1), senderId, lastSent);
    }

    ReleasedFixClient(final Instance instance, final int port, final String senderId, final long lastSent)
        throws IOException, GeneralSecurityException
    {
        this.senderId = senderId;
        this.lastSent = lastSent;
        keys = instance.apiKeysFile().getParent();
        socket = trusting(keys.resolve("fix/ca.pem")).getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout(TIMEOUT_MS);
        in = new BufferedInputStream(socket.getInputStream());
    }

    private static SSLContext trusting(final Path authority) throws IOException, GeneralSecurityException
    {
        final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(authority))
        {
            store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    static String now()
    {
        return TIME.format(Instant.now());
    }

    ReleasedFixClient logOn(final Object who, final String moreFields) throws IOException
    {
        final HttpApi.Key key = HttpApi.Key.read(keys.resolve("fixture/" + who + ".key"));
        return send("A", "98=0|108=60|553=" + key.name() + "|554=" + key.secret() + '|' + moreFields);
    }

    /** Sessions with the same sender and time send the same signature. */
    ReleasedFixClient logOnSigned(final Object who, final String time) throws IOException
    {
        final RequestSigner signer = new RequestSigner(ApiKey.read(keys.resolve("fixture/" + who + ".key")));
        final String signature =
            signer.signature(("A|" + senderId + "|LOCKSTEP|" + (lastSent + 1) + '|' + time).replace('|', SEPARATOR));
        return send("A", time, "98=0|108=60|95=" + signature.length() + "|96=" + signature + "|141=Y|553=" +
            signer.key() + "|25000=60000|");
    }

    ReleasedFixClient send(final String type, final String fields) throws IOException
    {
        return send(type, now(), fields);
    }

    private ReleasedFixClient send(final String type, final String time, final String fields) throws IOException
    {
        final String body =
            "35=" + type + "|49=" + senderId + "|56=LOCKSTEP|34=" + ++lastSent + "|52=" + time + '|' + fields;
        final String message = ("8=FIX.4.4|9=" + body.length() + '|' + body).replace('|', SEPARATOR);
        socket.getOutputStream()
            .write((message + "10=%03d".formatted(message.chars().sum() % 256) + SEPARATOR).getBytes(ISO_8859_1));
        return this;
    }

    /** Returns the messages, by tag, up to the first that has these values, or is a reject or a Logout. */
    List<Map<String, String>> until(final Map<String, String> wanted) throws IOException
    {
        final List<Map<String, String>> messages = new ArrayList<>();
        Map<String, String> message;
        do
        {
            message = read();
            messages.add(message);
        }
        while (!message.entrySet().containsAll(wanted.entrySet()) && !ENDS.contains(message.get("35")));
        return messages;
    }

    private Map<String, String> read() throws IOException
    {
        final Map<String, String> message = new HashMap<>();
        while (!message.containsKey("10"))
        {
            message.put(readUpTo('='), readUpTo(SEPARATOR));
        }
        return message;
    }

    private String readUpTo(final char end) throws IOException
    {
        final StringBuilder text = new StringBuilder();
        for (int next = in.read(); end != next; next = in.read())
        {
            if (next < 0)
            {
                throw new EOFException("the gateway has closed the FIX session " + senderId);
            }
            text.append((char)next);
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException
    {
        try (socket)
        {
            send("5", "").until(Map.of("35", "5"));
        }
    }
}
