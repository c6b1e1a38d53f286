package io.lockstep.sbe.proof;

import io.lockstep.sbe.client.ProvenCommandDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

/** Reads the ProvenCommand at the start of a message. Not thread-safe. */
public final class ProofEnvelope
{
    /** The bytes that precede the command. */
    public static final int LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + ProvenCommandDecoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ProvenCommandDecoder envelope = new ProvenCommandDecoder();

    /**
     * Returns false if the message has no envelope. The authentication tag does not cover the SBE header, so only one
     * exact header is accepted.
     */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < LENGTH)
        {
            return false;
        }
        header.wrap(buffer, offset);
        envelope.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, ProvenCommandDecoder.BLOCK_LENGTH, 0);
        return ProvenCommandDecoder.TEMPLATE_ID == header.templateId() &&
            ProvenCommandDecoder.SCHEMA_ID == header.schemaId() &&
            ProvenCommandDecoder.BLOCK_LENGTH == header.blockLength() && 0 == header.version();
    }

    public long counter()
    {
        return envelope.counter();
    }

    public long tag()
    {
        return envelope.tag();
    }
}
