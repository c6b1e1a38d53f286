package io.lockstep.client;

import io.aeron.Aeron;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;

/**
 * The configuration common to all connections to the exchange: the credentials and the Aeron client. A context is
 * mutable, and serves one connection.
 *
 * @param <T> the concrete context type, for a fluent API.
 */
public abstract class ConnectionContext<T extends ConnectionContext<T>>
{
    private String aeronDirectoryName;
    private Aeron aeron;
    private PrincipalKey key;
    private Path keyFile;
    private String principalId;
    private byte[] secret;
    private ErrorHandler errorHandler = new PrintingErrorHandler();
    private NanoClock nanoClock = SystemNanoClock.INSTANCE;

    ConnectionContext()
    {
    }

    abstract T self();

    /** Sets the directory of a running media driver. The default, null, launches an embedded driver. */
    public T aeronDirectoryName(final String aeronDirectoryName)
    {
        this.aeronDirectoryName = aeronDirectoryName;
        return self();
    }

    String aeronDirectoryName()
    {
        return aeronDirectoryName;
    }

    /** Sets an Aeron client to share, which this connection does not close. The default, null, creates a new one. */
    public T aeron(final Aeron aeron)
    {
        this.aeron = aeron;
        return self();
    }

    Aeron aeron()
    {
        return aeron;
    }

    /** Sets the credentials. If not null, they take precedence over the key file, and over id and secret. */
    public T key(final PrincipalKey key)
    {
        this.key = key;
        return self();
    }

    /** Sets a key file in the format of {@link PrincipalKey#read(Path)}; null for none. */
    public T keyFile(final Path keyFile)
    {
        this.keyFile = keyFile;
        return self();
    }

    /** Sets the principal's id, for use with {@link #secret(byte[])}; null for none. */
    public T principalId(final String principalId)
    {
        this.principalId = principalId;
        return self();
    }

    /** Sets the principal's secret of 32 bytes; null for none. */
    public T secret(final byte[] secret)
    {
        this.secret = secret;
        return self();
    }

    PrincipalKey concludeKey()
    {
        return PrincipalKey.of(key, keyFile, principalId, secret);
    }

    /**
     * Sets the handler for non-fatal errors: lost connections, rejected logons, node failovers, and exceptions from a
     * listener. It is called on the polling thread or the Aeron client's thread. The default prints to standard error.
     */
    public T errorHandler(final ErrorHandler errorHandler)
    {
        this.errorHandler = errorHandler;
        return self();
    }

    ErrorHandler errorHandler()
    {
        return errorHandler;
    }

    /** Sets the monotonic clock for timeouts. */
    public T nanoClock(final NanoClock nanoClock)
    {
        this.nanoClock = nanoClock;
        return self();
    }

    NanoClock nanoClock()
    {
        return nanoClock;
    }

    void validateConnection()
    {
        JvmOptionsChecker.check(UnsafeBuffer.class.getModule());
        Arguments.given("errorHandler", errorHandler, null);
        Arguments.given("nanoClock", nanoClock, null);
    }
}
