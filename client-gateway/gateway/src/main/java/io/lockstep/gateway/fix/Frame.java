package io.lockstep.gateway.fix;

/**
 * What the decoder has found in the byte stream: a message's fields between BodyLength and CheckSum, or a fault.
 *
 * @param fault why the connection cannot go on, or null.
 */
record Frame(int[] tags, String[] values, String fault)
{
    /** Bytes that are no message. The session rules say to ignore them. */
    static final Frame GARBLED = fatal(null);
    static final long NO_SEQ_NUM = -1;
    /** Stands for a tag that is not a number. */
    static final int NO_NUMBER = Integer.MIN_VALUE;

    private static final int MAX_SEQ_NUM_DIGITS = 18;

    static Frame fatal(final String fault)
    {
        return new Frame(new int[0], new String[0], fault);
    }

    boolean isMessage()
    {
        return tags.length > 0;
    }

    /** Null for a fault. */
    String type()
    {
        return isMessage() ? values[0] : null;
    }

    /** The first value of a tag, or null. */
    String find(final int tag)
    {
        for (int i = 0; i < tags.length; i++)
        {
            if (tag == tags[i])
            {
                return values[i];
            }
        }
        return null;
    }

    /** {@link #NO_SEQ_NUM} if MsgSeqNum is absent or malformed. */
    long seqNum()
    {
        final String text = find(Tags.MSG_SEQ_NUM);
        return null != text && text.length() <= MAX_SEQ_NUM_DIGITS && FieldFormat.UNSIGNED.accepts(text) ?
            Long.parseLong(text) : NO_SEQ_NUM;
    }
}
