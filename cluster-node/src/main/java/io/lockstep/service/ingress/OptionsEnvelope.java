package io.lockstep.service.ingress;

import io.lockstep.core.types.OrderOptions;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.sbe.client.OptionsOfOrderDecoder;
import io.lockstep.sbe.client.OrderOptionsDecoder;
import io.lockstep.service.codec.AsciiFields;
import org.agrona.DirectBuffer;

/** Decodes the OrderOptions envelope of the current command. The object is reused. */
final class OptionsEnvelope
{
    private final OrderOptionsDecoder envelope = new OrderOptionsDecoder();
    private final OrderOptions[] orders = {new OrderOptions(), new OrderOptions(), new OrderOptions()};
    private final RequestId cancelId = new RequestId();
    private boolean isPresent;

    void clear()
    {
        isPresent = false;
    }

    /** Reads the envelope and advances the decoder to the inner command. */
    RejectCode wrap(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        isPresent = true;
        envelope.wrap(buffer, decoder.body(), decoder.blockLength(), decoder.version());
        read(envelope.first(), orders[0]);
        read(envelope.second(), orders[1]);
        read(envelope.third(), orders[2]);
        AsciiFields.get(buffer, decoder.body() + OrderOptionsDecoder.cancelClientOrderIdEncodingOffset(), cancelId);

        final RejectCode code = decoder.unwrap(buffer);
        return RejectCode.NONE != code || decoder.kind().takesOptions() ? code : RejectCode.MALFORMED_MESSAGE;
    }

    private static void read(final OptionsOfOrderDecoder from, final OrderOptions to)
    {
        to.strategyId = from.strategyId();
        to.strategyType = from.strategyType();
        to.pegPriceType = PegPriceType.of(from.pegPriceTypeRaw());
        to.pegOffset = from.pegOffset();
    }

    boolean isPresent()
    {
        return isPresent;
    }

    /** Returns the offset of the envelope's block in the message's buffer. */
    int body()
    {
        return envelope.offset();
    }

    /** Returns the options of the command's order with this number, or null if it has none. */
    OrderOptions ofOrder(final int number)
    {
        return isPresent && !orders[number].isEmpty() ? orders[number] : null;
    }

    /** Returns the id of the cancel, or null if it has none. */
    RequestId cancelId()
    {
        return isPresent && !cancelId.isEmpty() ? cancelId : null;
    }
}
