package io.lockstep.gateway.fix;

/** A received message that is valid by its dictionary. The fields of its header can be read like the others. */
public final class FixMessage extends FixFields
{
    private long seqNumsBeforeReset;

    FixMessage()
    {
    }

    public String type()
    {
        return required(Tags.MSG_TYPE);
    }

    public long seqNum()
    {
        return requiredLong(Tags.MSG_SEQ_NUM);
    }

    public long sendingTimeUs()
    {
        return timeUs(Tags.SENDING_TIME);
    }

    /** Returns a number that no other message of the connection has, even if its sequence numbers were reset. */
    public long serialNumber()
    {
        return seqNumsBeforeReset + seqNum();
    }

    void seqNumsBeforeReset(final long count)
    {
        seqNumsBeforeReset = count;
    }
}
