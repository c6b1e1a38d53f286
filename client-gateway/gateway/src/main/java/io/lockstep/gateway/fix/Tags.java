package io.lockstep.gateway.fix;

/** The tags of the header and of the session's messages. */
public final class Tags
{
    public static final int BEGIN_SEQ_NO = 7;
    public static final int BEGIN_STRING = 8;
    public static final int BODY_LENGTH = 9;
    public static final int END_SEQ_NO = 16;
    public static final int MSG_SEQ_NUM = 34;
    public static final int MSG_TYPE = 35;
    public static final int NEW_SEQ_NO = 36;
    public static final int POSS_DUP_FLAG = 43;
    public static final int REF_SEQ_NUM = 45;
    public static final int SENDER_COMP_ID = 49;
    public static final int SENDING_TIME = 52;
    public static final int TARGET_COMP_ID = 56;
    public static final int TEXT = 58;
    public static final int RAW_DATA = 96;
    public static final int ENCRYPT_METHOD = 98;
    public static final int HEART_BT_INT = 108;
    public static final int TEST_REQ_ID = 112;
    public static final int ORIG_SENDING_TIME = 122;
    public static final int GAP_FILL_FLAG = 123;
    public static final int RESET_SEQ_NUM_FLAG = 141;
    public static final int HEADLINE = 148;
    public static final int REF_TAG_ID = 371;
    public static final int REF_MSG_TYPE = 372;
    public static final int SESSION_REJECT_REASON = 373;
    public static final int BUSINESS_REJECT_REASON = 380;
    public static final int USERNAME = 553;
    public static final int PASSWORD = 554;
    public static final int NEXT_EXPECTED_MSG_SEQ_NUM = 789;
    public static final int DROP_COPY_FLAG = 9406;
    public static final int RECV_WINDOW = 25000;
    public static final int ERROR_CODE = 25016;
    public static final int MESSAGE_HANDLING = 25035;
    public static final int UUID = 25037;

    private Tags()
    {
    }
}
