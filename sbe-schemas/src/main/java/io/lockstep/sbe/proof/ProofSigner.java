package io.lockstep.sbe.proof;

import io.lockstep.sbe.client.ProvenCommandEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.security.SecureRandom;

/** The client's side of one session: it accepts the leader's offer, and then signs commands. Not thread-safe. */
public final class ProofSigner
{
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int INITIAL_CAPACITY = 2048;

    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer(INITIAL_CAPACITY);
    private final ProvenCommandEncoder envelope =
        new ProvenCommandEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
    private SessionKey key;
    private long counter;

    /** Returns the response to a challenge that offers the proof. For any other it returns null, and has no key. */
    public byte[] onChallenge(final byte[] secret, final byte[] challenge)
    {
        key = null;
        if (!ProofLogon.isOffer(challenge))
        {
            return null;
        }
        final byte[] nonce = new byte[ProofLogon.NONCE_LENGTH];
        RANDOM.nextBytes(nonce);
        final byte[] response = ProofLogon.response(secret, challenge, nonce);
        key = new SessionKey(ProofLogon.sessionKey(secret, challenge, response));
        return response;
    }

    /** Whether the session has a key, so that each of its commands must be signed. */
    public boolean hasKey()
    {
        return null != key;
    }

    /**
     * Puts a command into an envelope with the next counter. A resend must be signed again.
     *
     * @return a buffer that holds {@link ProofEnvelope#LENGTH} + {@code length} bytes from 0, until the next call.
     */
    public DirectBuffer sign(final long sessionId, final DirectBuffer command, final int offset, final int length)
    {
        counter++;
        envelope.counter(counter).tag(key.tag(sessionId, counter, command, offset, length));
        message.putBytes(ProofEnvelope.LENGTH, command, offset, length);
        return message;
    }
}
