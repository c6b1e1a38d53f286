package io.lockstep.gateway.http;

import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The certificate and private key that a listener serves, from two PEM files. A renewal applies to new connections.
 * Only one thread may call {@link #reload}; the other methods are thread-safe.
 */
public final class ServerCertificate
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ServerCertificate.class);
    private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
    private static final Pattern UNENDED_BLOCK = Pattern.compile("-----BEGIN(?!.*-----END [^-]+-----)", Pattern.DOTALL);

    private final Path certificateFile;
    private final Path keyFile;
    private volatile Identity served;
    private Pem lastRead;
    private String lastFault;

    private record Pem(String chain, String key)
    {
    }

    private record Identity(Pem pem, SslContext context, X509Certificate leaf)
    {
    }

    private ServerCertificate(final Path certificateFile, final Path keyFile) throws IOException
    {
        this.certificateFile = certificateFile;
        this.keyFile = keyFile;
        lastRead = read();
        served = parse(lastRead);
        if (!completesHandshake(served.context()))
        {
            // Only log the error: the process has other ports to serve, and a corrected file is picked up without a
            // restart.
            LOGGER.error("no client can connect over TLS: {}", mismatch());
        }
    }

    /** Returns null without a certificate file. */
    public static ServerCertificate load(final Path certificateFile, final Path keyFile) throws IOException
    {
        return null == certificateFile ? null : new ServerCertificate(certificateFile, keyFile);
    }

    /** As {@link #load}, but returns the other certificate, which may be null, if that has the same files. */
    public static ServerCertificate load(final Path certificateFile, final Path keyFile, final ServerCertificate other)
        throws IOException
    {
        return null != other && other.certificateFile.equals(certificateFile) && other.keyFile.equals(keyFile) ?
            other : load(certificateFile, keyFile);
    }

    public SslHandler newHandler(final ByteBufAllocator allocator)
    {
        return served.context().newHandler(allocator);
    }

    /** When the certificate that is served expires. */
    Instant expiry()
    {
        return served.leaf().getNotAfter().toInstant();
    }

    /**
     * Switches to the files' content if it is new, valid, and unchanged since the previous call. The last condition
     * guards against a half-finished renewal: that writes two files, and a chain that is truncated between two
     * certificates looks valid. It blocks.
     *
     * @return why the files are not served, or null.
     */
    String reload()
    {
        String fault = null;
        try
        {
            final Pem previous = lastRead;
            lastRead = read();
            if (lastRead.equals(previous) && !lastRead.equals(served.pem()))
            {
                served = requireUsable(parse(lastRead));
                LOGGER.info("serving the new certificate of {}, which expires at {}", certificateFile, expiry());
            }
        }
        catch (final IOException | RuntimeException ex)
        {
            fault = Objects.toString(ex.getMessage(), ex.toString());
            if (!fault.equals(lastFault))
            {
                LOGGER.warn("still serving the certificate that expires at {}: {}", expiry(), fault);
            }
        }
        lastFault = fault;

        return fault;
    }

    private Pem read()
    {
        return new Pem(textOf(certificateFile), textOf(keyFile));
    }

    private static String textOf(final Path file)
    {
        try
        {
            return TextFile.read(file).text();
        }
        catch (final IOException ex)
        {
            throw SettingsException.unreadable(file, ex);
        }
    }

    private Identity parse(final Pem pem) throws IOException
    {
        final X509Certificate leaf = leafOf(pem.chain());
        try
        {
            return new Identity(pem, SslContextBuilder.forServer(streamOf(pem.chain()), streamOf(pem.key()))
                .protocols("TLSv1.3", "TLSv1.2").build(), leaf);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new SettingsException(ex.getCause() instanceof CertificateException ?
                certificateFile + ": has an invalid certificate" :
                keyFile + ": must hold a whole, unencrypted private key in PKCS#8 (BEGIN PRIVATE KEY)");
        }
    }

    private X509Certificate leafOf(final String chain)
    {
        try
        {
            return (X509Certificate)CertificateFactory.getInstance("X.509")
                .generateCertificate(streamOf(chain.substring(Math.max(0, chain.indexOf(BEGIN)))));
        }
        catch (final CertificateException ex)
        {
            throw new SettingsException(certificateFile + ": must hold a whole certificate in PEM (" + BEGIN + ')');
        }
    }

    private static InputStream streamOf(final String text)
    {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
    }

    private Identity requireUsable(final Identity identity) throws IOException
    {
        // Reject a truncated chain. Netty would skip the incomplete certificate, and serve the chain without its
        // intermediate.
        if (UNENDED_BLOCK.matcher(identity.pem().chain()).find())
        {
            throw new SettingsException(certificateFile + ": ends in the middle of a certificate");
        }
        try
        {
            identity.leaf().checkValidity();
        }
        catch (final CertificateException ex)
        {
            throw new SettingsException(certificateFile + ": is valid only from " +
                identity.leaf().getNotBefore().toInstant() + " to " + identity.leaf().getNotAfter().toInstant());
        }
        if (!completesHandshake(identity.context()))
        {
            throw new SettingsException(mismatch());
        }

        return identity;
    }

    private String mismatch()
    {
        return keyFile + ": is not the key of the first certificate in " + certificateFile;
    }

    /** Neither Netty nor the JDK compares a key with its certificate. A handshake in memory does, for any algorithm. */
    private static boolean completesHandshake(final SslContext context) throws IOException
    {
        final SslHandler handler = SslContextBuilder.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE)
            .endpointIdentificationAlgorithm(null).build().newHandler(ByteBufAllocator.DEFAULT);
        final EmbeddedChannel server = new EmbeddedChannel(context.newHandler(ByteBufAllocator.DEFAULT));
        final EmbeddedChannel client = new EmbeddedChannel(handler);
        boolean isBusy = true;
        while (isBusy && !handler.handshakeFuture().isDone())
        {
            isBusy = relay(client, server) || relay(server, client);
        }
        final boolean isComplete = handler.handshakeFuture().isSuccess();
        discard(client);
        discard(server);

        return isComplete;
    }

    private static boolean relay(final EmbeddedChannel from, final EmbeddedChannel to)
    {
        final Object record = from.readOutbound();
        if (null != record)
        {
            to.pipeline().fireChannelRead(record).fireChannelReadComplete();
        }

        return null != record;
    }

    private static void discard(final EmbeddedChannel channel)
    {
        channel.pipeline().close();
        channel.runPendingTasks();
        channel.releaseOutbound();
    }
}
