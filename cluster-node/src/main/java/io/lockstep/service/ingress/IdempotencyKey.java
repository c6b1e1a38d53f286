package io.lockstep.service.ingress;

import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.ReplyOptions;
import io.lockstep.sbe.client.IdempotentCommandDecoder;
import io.lockstep.sbe.client.RejectRequestDecoder;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import org.agrona.DirectBuffer;

/**
 * Decodes the idempotency key of an IdempotentCommand or a RejectRequest. The object is reused.
 */
final class IdempotencyKey
{
    private final RejectRequestDecoder reject = new RejectRequestDecoder();

    boolean isPresent;
    long high;
    long low;
    long requestTimeNs;
    boolean isIdFreedByClose;
    int replyOptions;
    /** Set only for a RejectRequest. */
    RejectCode rejectCode;

    IdempotencyKey clear()
    {
        isPresent = false;
        isIdFreedByClose = false;
        replyOptions = ReplyOptions.NONE;
        return this;
    }

    /** Reads an IdempotentCommand envelope and advances the decoder to the inner command. */
    RejectCode wrapEnvelope(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        isPresent = true;
        high = decoder.longAt(IdempotentCommandDecoder.keyHighEncodingOffset());
        low = decoder.longAt(IdempotentCommandDecoder.keyLowEncodingOffset());
        requestTimeNs = decoder.longAt(IdempotentCommandDecoder.requestTimeNsEncodingOffset());
        if (decoder.blockLength() > ReplyOptions.OFFSET)
        {
            replyOptions = buffer.getByte(decoder.body() + ReplyOptions.OFFSET);
        }
        final int reuse = decoder.byteAt(IdempotentCommandDecoder.clientOrderIdReuseEncodingOffset());
        isIdFreedByClose = ClientOrderIdReuse.AFTER_CLOSE.value() == reuse;
        final RejectCode code = decoder.unwrap(buffer);
        return RejectCode.NONE != code || isIdFreedByClose || ClientOrderIdReuse.AS_COMMAND.value() == reuse ?
            code : RejectCode.INVALID_ENUM_VALUE;
    }

    RejectCode wrapReject(final CommandDecoder decoder, final DirectBuffer buffer, final int featureLevel)
    {
        reject.wrap(buffer, decoder.body(), decoder.blockLength(), decoder.version());
        isPresent = true;
        high = reject.keyHigh();
        low = reject.keyLow();
        requestTimeNs = reject.requestTimeNs();
        rejectCode = RejectCode.of(reject.codeRaw());
        // A node of an earlier release does not know the later codes, and stores no verdict for them.
        final boolean isKnown = null != rejectCode && rejectCode.featureLevel() <= featureLevel;
        return isKnown && RejectCode.NONE != rejectCode ? RejectCode.NONE : RejectCode.INVALID_ENUM_VALUE;
    }
}
