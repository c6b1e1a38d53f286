package io.lockstep.gateway.fix;

/** A received message that is valid by its dictionary. The fields of its header can be read like the others. */
public final class FixMessage extends FixFields
{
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
}
