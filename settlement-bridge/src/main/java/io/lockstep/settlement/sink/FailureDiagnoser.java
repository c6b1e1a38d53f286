package io.lockstep.settlement.sink;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import com.datastax.oss.driver.api.core.type.codec.CodecNotFoundException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

import javax.net.ssl.SSLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Distinguishes a rejection by a store, which only an administrator can fix, from an outage, and names the remedy.
 * Stateless.
 */
public final class FailureDiagnoser
{
    /** Cassandra also rejects a user while the replicas that store roles and permissions are unavailable. */
    private static final Pattern AUTH_OUTAGE =
        Pattern.compile("Unable to perform|Cannot achieve consistency|timed out", Pattern.CASE_INSENSITIVE);
    /** A handshake also fails when the server stops in the middle of it. */
    private static final Pattern TLS_REFUSAL = Pattern.compile("PKIX|fatal alert|subject alternative|No name " +
        "matching|not an SSL/TLS record|Unrecognized SSL|Unsupported or unrecognized SSL");

    /** Subclasses come before their superclasses. */
    private static final List<Cure> CURES = List.of(
        new Cure(com.datastax.oss.driver.api.core.auth.AuthenticationException.class,
        "correct the user and password in cql.key.file"),
        new Cure(UnauthorizedException.class, "GRANT ALL PERMISSIONS on the keyspace to the user of cql.key.file"),
        new Cure(QueryValidationException.class, "run check-stores, and correct what it names"),
        new Cure(CodecNotFoundException.class, "a column has another type than the bridge's: settlement rebuild-db"),
        new Cure(SslAuthenticationException.class, "correct the kafka.tls keys, or the brokers' certificates"),
        new Cure(AuthenticationException.class, "correct kafka.key.file or kafka.sasl.mechanism"),
        new Cure(AuthorizationException.class, "give the user of kafka.key.file all operations on the bridge's " +
        "topics, and on groups with the prefix lockstep-"),
        new Cure(InvalidReplicationFactorException.class, "start more brokers, or lower kafka.replication"),
        new Cure(RecordTooLargeException.class, "raise max.message.bytes of the bridge's topics"),
        new Cure(RecordBatchTooLargeException.class, "raise segment.bytes of the bridge's topics"),
        new Cure(InvalidTopicException.class, "set another kafka.prefix"),
        new Cure(PolicyViolationException.class, "exempt the bridge's topics from the brokers' policy"),
        new Cure(TopicDeletionDisabledException.class, "set delete.topic.enable on the brokers"),
        new Cure(UnsupportedVersionException.class, "upgrade the brokers"),
        new Cure(UnsupportedCompressionTypeException.class, "upgrade the brokers"),
        new Cure(InvalidConfigurationException.class, "run check-stores, and correct what it names"),
        new Cure(ForeignRecordException.class, "another program writes this topic: set another kafka.prefix, or " +
        "stop that program and run: settlement rebuild-topic"));

    private record Cure(Class<? extends Throwable> failure, String text)
    {
    }

    private FailureDiagnoser()
    {
    }

    /** Returns the store's reason and the cure, or null if a retry may succeed. */
    public static String diagnose(final Throwable failure)
    {
        final String message = Objects.toString(failure.getMessage(), failure.getClass().getSimpleName());
        if (failure instanceof StoreUnfitException)
        {
            return message;
        }
        if (failure instanceof AllNodesFailedException all)
        {
            return all.getAllErrors().values().stream().flatMap(List::stream).map(FailureDiagnoser::diagnose)
                .filter(Objects::nonNull).findFirst().orElse(null);
        }
        if (failure instanceof SSLException && TLS_REFUSAL.matcher(message).find())
        {
            // This must be the CQL driver, because Kafka's client wraps its TLS errors in an
            // SslAuthenticationException.
            return message + "; correct the cql.tls keys, or the servers' certificates";
        }
        for (final Cure cure : CURES)
        {
            if (cure.failure().isInstance(failure))
            {
                final boolean hasDetail = failure instanceof SslAuthenticationException && null != failure.getCause();
                return AUTH_OUTAGE.matcher(message).find() ? null :
                    message + (hasDetail ? ": " + failure.getCause().getMessage() : "") + "; " + cure.text();
            }
        }
        return null == failure.getCause() ? null : diagnose(failure.getCause());
    }
}
