package io.lockstep.client;

import io.lockstep.sbe.ReplyOptions;
import io.lockstep.sbe.client.IdempotentCommandEncoder;
import io.lockstep.sbe.client.RejectRequestEncoder;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes the messages that carry a {@link RequestKey}. Single-threaded.
 */
final class RequestKeyEncoder
{
    /** The envelope's length in bytes, without reply options. */
    static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + IdempotentCommandEncoder.BLOCK_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final IdempotentCommandEncoder envelope = new IdempotentCommandEncoder();
    private final RejectRequestEncoder reject = new RejectRequestEncoder();
    private RequestKey key;
    private int replyOptions;

    void begin(final RequestKey requestKey, final int options)
    {
        Arguments.range("replyOptions", options, 0, Byte.MAX_VALUE);
        Arguments.given("key", requestKey, null);
        Arguments.given("clientOrderIdReuse", requestKey.clientOrderIdReuse(), ClientOrderIdReuse.NULL_VAL);
        key = requestKey;
        replyOptions = options;
    }

    void end()
    {
        key = null;
    }

    /** The length of the next command's envelope; 0 if the command has no key. */
    int length()
    {
        return null == key ? 0 : ReplyOptions.NONE == replyOptions ? LENGTH : LENGTH + 1;
    }

    void encode(final MutableDirectBuffer buffer, final int offset, final long correlationId)
    {
        if (null != key)
        {
            envelope.wrapAndApplyHeader(buffer, offset, header)
                .correlationId(correlationId)
                .keyHigh(key.high())
                .keyLow(key.low())
                .requestTimeNs(key.requestTimeNs())
                .clientOrderIdReuse(key.clientOrderIdReuse());
            if (ReplyOptions.NONE != replyOptions)
            {
                header.blockLength(ReplyOptions.OFFSET + 1);
                buffer.putByte(envelope.offset() + ReplyOptions.OFFSET, (byte)replyOptions);
            }
        }
    }

    int rejectRequest(final Conversation target, final RequestKey rejected, final RejectCode code)
    {
        Arguments.given("key", rejected, null);
        Arguments.given("code", code, RejectCode.NONE);
        reject.wrapAndApplyHeader(target.buffer(), target.offset(), header)
            .correlationId(target.correlationId())
            .keyHigh(rejected.high())
            .keyLow(rejected.low())
            .requestTimeNs(rejected.requestTimeNs())
            .code(code);
        return MessageHeaderEncoder.ENCODED_LENGTH + reject.encodedLength();
    }
}
