package io.lockstep.service.status;

/** Why a message in a session with proof of sender was dropped. */
public enum ProofFailure
{
    /** It has no ProvenCommand envelope. */
    MISSING,
    /** Its tag is wrong: it was forged, altered, or taken from another session. */
    FORGED,
    /** Its tag is right, but its counter is not above that of the session's last command. */
    REPLAYED
}
