package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiErrors;

/** Decides whether a Logon starts a session or continues a stored one. Stateless. */
final class SequenceNegotiator
{
    static final String CURE =
        "Log on with ResetSeqNumFlag(141)=Y and MsgSeqNum(34)=1, and with LastExecID(8014) for missed reports.";
    static final int RESET_REQUIRED = -1175;

    private SequenceNegotiator()
    {
    }

    /**
     * Throws if the Logon fits neither. Number 1 always starts a session, because clients of earlier releases send it
     * at each Logon, with or without ResetSeqNumFlag.
     *
     * @param journal null if the session is not stored.
     */
    static boolean continues(final FixMessage logon, final FixProfile profile, final SessionJournal journal)
    {
        final boolean isReset = logon.isSet(Tags.RESET_SEQ_NUM_FLAG);
        final boolean continues = 1 != logon.seqNum();
        if (continues && (isReset || null == journal) || FixProfile.BINANCE == profile && !isReset)
        {
            throw ApiErrors.badRequest(RESET_REQUIRED, "Each connection starts at sequence number 1.",
                "Send ResetSeqNumFlag(141)=Y and MsgSeqNum(34)=1; this Logon has MsgSeqNum " + logon.seqNum());
        }
        if (continues && 0 == journal.lastSentSeqNum())
        {
            throw ApiErrors.badRequest(RESET_REQUIRED, "This gateway does not have the session.", CURE);
        }
        if (continues && logon.seqNum() < journal.expectedSeqNum())
        {
            throw FixRejectException.invalid(Tags.MSG_SEQ_NUM,
                "MsgSeqNum too low, expecting " + journal.expectedSeqNum() + " but received " + logon.seqNum());
        }
        final long nextSeqNum = continues ? journal.lastSentSeqNum() + 1 : 1;
        final long expectedSeqNum = logon.optionalLong(Tags.NEXT_EXPECTED_MSG_SEQ_NUM, 1);
        if (expectedSeqNum < 1 || expectedSeqNum > nextSeqNum)
        {
            throw FixRejectException.invalid(Tags.NEXT_EXPECTED_MSG_SEQ_NUM, "NextExpectedMsgSeqNum(789): must be " +
                (continues ? "from 1 to " : "") + nextSeqNum + ", not " + expectedSeqNum);
        }
        return continues;
    }
}
