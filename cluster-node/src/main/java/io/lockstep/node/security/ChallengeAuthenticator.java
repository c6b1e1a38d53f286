package io.lockstep.node.security;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.proof.ProofLogon;
import io.lockstep.sbe.proof.SessionKey;
import org.agrona.collections.Long2ObjectHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Challenge-response authentication: the client must return the HMAC of a fresh nonce. Unknown principals are
 * challenged too, so that names cannot be enumerated. It runs on the consensus module's or the archive's thread and
 * never blocks. Unanswered challenges are evicted when the table is full.
 * <p>
 * From feature level 7 on, the cluster's challenge offers {@link ProofLogon proof of sender}. If the client accepts,
 * the session key goes into the log with the principal, where followers and replays find it.
 */
public final class ChallengeAuthenticator implements Authenticator
{
    private static final Logger LOG = LoggerFactory.getLogger(ChallengeAuthenticator.class);
    private static final int NONCE_LENGTH = 32;
    /** Aeron's limit for an encoded principal, which a long list of accounts can fill. */
    private static final int MAX_PRINCIPAL_LENGTH = 4 * 1024;
    private static final int MAX_PENDING = 1024;
    private static final long PENDING_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);
    private static final byte[] NO_SECRET = new byte[NONCE_LENGTH];

    private final SecureRandom random = new SecureRandom();
    private final Long2ObjectHashMap<Pending> pendingBySessionId = new Long2ObjectHashMap<>();
    private final RejectedLogonLog rejections = new RejectedLogonLog(LOG::warn);
    private final Principals principals;
    /** Null for an archive, whose sessions carry no commands. */
    private final LongSupplier featureLevel;

    private static final class Pending
    {
        private final byte[] nonce = new byte[NONCE_LENGTH];
        private final String name;
        private final Principals.Entry entry;
        private final long startMs;
        private boolean isAnswered;
        /** Null unless the answer was right. */
        private byte[] encodedPrincipal;

        private Pending(final String name, final Principals.Entry entry, final long startMs)
        {
            this.name = name;
            this.entry = entry;
            this.startMs = startMs;
        }
    }

    private ChallengeAuthenticator(final Principals principals, final LongSupplier featureLevel)
    {
        this.principals = principals;
        this.featureLevel = featureLevel;
    }

    public static ChallengeAuthenticator ofArchive(final Principals principals)
    {
        return new ChallengeAuthenticator(principals, null);
    }

    /**
     * @param featureLevel may report a lower level than the cluster's, but never a higher one: a node of an earlier
     *     release cannot decode a session key.
     */
    public static ChallengeAuthenticator ofCluster(final Principals principals, final LongSupplier featureLevel)
    {
        return new ChallengeAuthenticator(principals, featureLevel);
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs)
    {
        if (pendingBySessionId.size() >= MAX_PENDING)
        {
            pendingBySessionId.values().removeIf((pending) -> nowMs - pending.startMs > PENDING_TIMEOUT_MS);
        }
        if (pendingBySessionId.size() < MAX_PENDING)
        {
            final String id = null == encodedCredentials ? "" :
                new String(encodedCredentials, StandardCharsets.US_ASCII);
            final Pending pending = new Pending(RejectedLogonLog.printable(id), principals.get(id), nowMs);
            random.nextBytes(pending.nonce);
            if (isOn(Feature.PROOF_OF_SENDER) && hasRoomForProof(pending.entry))
            {
                ProofLogon.markAsOffer(pending.nonce);
            }
            pendingBySessionId.put(sessionId, pending);
        }
    }

    private boolean isOn(final Feature feature)
    {
        return null != featureLevel && feature.isOn(featureLevel.getAsLong());
    }

    private boolean hasRoomForProof(final Principals.Entry entry)
    {
        return null == entry || isOn(Feature.PACKED_ACCOUNTS) ||
            entry.principal().encode(new byte[SessionKey.LENGTH]).length <= MAX_PRINCIPAL_LENGTH;
    }

    @Override
    public void onConnectedSession(final SessionProxy sessionProxy, final long nowMs)
    {
        final Pending pending = pendingBySessionId.get(sessionProxy.sessionId());
        if (null == pending)
        {
            sessionProxy.reject();
        }
        else
        {
            sessionProxy.challenge(pending.nonce);
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs)
    {
        final Pending pending = pendingBySessionId.get(sessionId);
        // Only the first answer counts, so that a later one cannot downgrade a session with proof of sender to one
        // without.
        if (null != pending && !pending.isAnswered)
        {
            pending.isAnswered = true;
            pending.encodedPrincipal =
                null == encodedCredentials ? null : authenticate(pending, encodedCredentials, nowMs);
        }
    }

    /** Returns the encoded principal, or null to reject the session. */
    private byte[] authenticate(final Pending pending, final byte[] response, final long nowMs)
    {
        final Principals.Entry entry = null == pending.entry ? issuedEntry(pending, response) :
            answering(principals.secretsOf(pending.entry.principal().id()), pending, response).orElse(pending.entry);
        final byte[] challenge = pending.nonce;
        final byte[] secret = null == entry ? NO_SECRET : entry.secret();
        final boolean hasProof = ProofLogon.isAccepted(secret, challenge, response);
        final boolean isPlain = MessageDigest.isEqual(ChallengeResponse.respond(secret, challenge), response);
        if (null == entry || !(hasProof || isPlain))
        {
            rejections.onRejected(null == featureLevel ? "archive" : "cluster", pending.name, null != entry, nowMs);
            return null;
        }
        final String limit = null == featureLevel ? null : principals.exceededLimit(entry.principal());
        if (null != limit)
        {
            LOG.warn("rejected a logon of {}{}, because {}",
                entry.principal().isIssued() ? "key:" : "", entry.principal().id(), limit);
            return null;
        }
        if (hasProof)
        {
            return fitting(entry, encode(entry, ProofLogon.sessionKey(secret, challenge, response)));
        }
        if (entry.requiresProof() && null != featureLevel)
        {
            LOG.warn("rejected a logon of {}, which requires proof of sender: {}", entry.principal().id(),
                ProofLogon.isOffer(challenge) ? "its client declined the proof" :
                hasRoomForProof(entry) ? "the cluster is below feature level 7" : "its list of accounts is too long");
            return null;
        }
        return fitting(entry, ProofLogon.isOffer(challenge) ? encode(entry, new byte[0]) : entry.principal().encode());
    }

    /** Returns null if the log cannot hold the principal. Aeron would throw on it in every duty cycle. */
    private static byte[] fitting(final Principals.Entry entry, final byte[] encodedPrincipal)
    {
        if (encodedPrincipal.length <= MAX_PRINCIPAL_LENGTH)
        {
            return encodedPrincipal;
        }
        LOG.warn("rejected a logon of {}, which takes {} bytes with its accounts; the limit is {}. Use ranges of ids",
            entry.principal().id(), encodedPrincipal.length, MAX_PRINCIPAL_LENGTH);
        return null;
    }

    /** Returns the entry whose secret has made the response, or null. */
    private Principals.Entry issuedEntry(final Pending pending, final byte[] response)
    {
        if (!isOn(Feature.SECRET_IDS))
        {
            return null;
        }
        return answering(principals.issuedAs(pending.name), pending, response).orElse(null);
    }

    private static Optional<Principals.Entry> answering(
        final List<Principals.Entry> entries, final Pending pending, final byte[] response)
    {
        return entries.stream()
            .filter((entry) -> ProofLogon.isAccepted(entry.secret(), pending.nonce, response) ||
                MessageDigest.isEqual(ChallengeResponse.respond(entry.secret(), pending.nonce), response))
            .findFirst();
    }

    private byte[] encode(final Principals.Entry entry, final byte[] sessionKey)
    {
        final byte[] withSecretId = entry.principal().encode(sessionKey, entry.secretId());
        if (isOn(Feature.SECRET_IDS) && withSecretId.length <= MAX_PRINCIPAL_LENGTH)
        {
            return withSecretId;
        }
        return isOn(Feature.PACKED_ACCOUNTS) ?
            entry.principal().encodePacked(sessionKey, entry.secretId()) : entry.principal().encode(sessionKey);
    }

    @Override
    public void onChallengedSession(final SessionProxy sessionProxy, final long nowMs)
    {
        final Pending pending = pendingBySessionId.get(sessionProxy.sessionId());
        if (null == pending || pending.isAnswered && null == pending.encodedPrincipal)
        {
            pendingBySessionId.remove(sessionProxy.sessionId());
            sessionProxy.reject();
        }
        else if (pending.isAnswered && sessionProxy.authenticate(pending.encodedPrincipal))
        {
            pendingBySessionId.remove(sessionProxy.sessionId());
        }
    }
}
