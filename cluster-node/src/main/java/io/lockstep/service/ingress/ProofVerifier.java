package io.lockstep.service.ingress;

import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.verdict.ProofCounters;
import org.agrona.DirectBuffer;

/** Checks the tag and the counter of each message in a session with proof of sender. Allocates nothing. */
public final class ProofVerifier
{
    private final ProofEnvelope envelope = new ProofEnvelope();
    private final ProofCounters counters;

    public ProofVerifier(final ProofCounters counters)
    {
        this.counters = counters;
    }

    /** Returns null and advances the session's counter if the message is genuine. Otherwise it changes nothing. */
    public ProofFailure verify(
        final ConnectedSession session, final DirectBuffer buffer, final int offset, final int length)
    {
        if (!envelope.wrap(buffer, offset, length))
        {
            return ProofFailure.MISSING;
        }
        final long sessionId = session.id();
        final long counter = envelope.counter();
        if (envelope.tag() != session.principal().sessionKey().tag(
            sessionId, counter, buffer, offset + ProofEnvelope.LENGTH, length - ProofEnvelope.LENGTH))
        {
            return ProofFailure.FORGED;
        }
        return counters.advance(sessionId, counter) ? null : ProofFailure.REPLAYED;
    }
}
