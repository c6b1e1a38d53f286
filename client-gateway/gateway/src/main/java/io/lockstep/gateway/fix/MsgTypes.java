package io.lockstep.gateway.fix;

/** The types of the messages that the session itself serves or sends. */
final class MsgTypes
{
    static final String HEARTBEAT = "0";
    static final String TEST_REQUEST = "1";
    static final String RESEND_REQUEST = "2";
    static final String REJECT = "3";
    static final String SEQUENCE_RESET = "4";
    static final String LOGOUT = "5";
    static final String LOGON = "A";
    static final String NEWS = "B";
    static final String BUSINESS_MESSAGE_REJECT = "j";

    private MsgTypes()
    {
    }
}
