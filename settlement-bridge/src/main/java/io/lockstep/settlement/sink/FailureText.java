package io.lockstep.settlement.sink;

import org.apache.kafka.common.errors.SslAuthenticationException;

import java.util.concurrent.ExecutionException;

/** Shortens a failure to one line for a sink's status. */
final class FailureText
{
    private static final int MAX_REASON_LENGTH = 160;

    private FailureText()
    {
    }

    static String describe(final Throwable failure)
    {
        // Kafka wraps its errors, and the cause of a TLS failure is one level deeper.
        final Throwable ex = failure instanceof ExecutionException && null != failure.getCause() ?
            failure.getCause() : failure;
        final String message = ex.getMessage();
        final String text = ex.getClass().getSimpleName() + (null == message ? "" : ": " + message) +
            (ex instanceof SslAuthenticationException && null != ex.getCause() ?
            ": " + ex.getCause().getMessage() : "");
        return text.length() <= MAX_REASON_LENGTH ? text : text.substring(0, MAX_REASON_LENGTH);
    }
}
