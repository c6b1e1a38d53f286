package io.lockstep.settlement.operations;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Encodes a record of {@code balance.operations.results}. Amounts are strings, as in {@code balance.events}. */
final class AnswerEncoder
{
    private static final JsonFactory JSON = new JsonFactory();

    private AnswerEncoder()
    {
    }

    /**
     * Returns UTF-8 JSON.
     *
     * @param partition of the answered record.
     * @param offset of the answered record.
     * @param requestId null if it could not be parsed.
     * @param operation null if the record could not be parsed.
     */
    static byte[] encode(
        final int partition,
        final long offset,
        final String requestId,
        final BalanceOperation operation,
        final OperationAnswer answer)
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream(512);
        try (JsonGenerator generator = JSON.createGenerator(out))
        {
            generator.writeStartObject();
            if (null != requestId)
            {
                generator.writeStringField("request_id", requestId);
            }
            generator.writeBooleanField("success", answer.isApplied());
            generator.writeStringField("message", answer.isApplied() ? "ok" : answer.message());
            generator.writeStringField("code", answer.code().name());
            if (null != operation)
            {
                generator.writeStringField("type", operation.isDeposit() ? "TransferIn" : "TransferOut");
                generator.writeNumberField("user_id", operation.userId());
                generator.writeNumberField("asset_id", operation.assetId());
                generator.writeStringField("amount_raw", Long.toString(operation.amount()));
            }
            if (answer.isApplied())
            {
                generator.writeStringField("avail_raw", Long.toString(answer.available()));
                generator.writeStringField("frozen_raw", Long.toString(answer.held()));
            }
            if (answer.isApplied() || answer.isDuplicate())
            {
                generator.writeBooleanField("duplicate", answer.isDuplicate());
            }
            if (0 != answer.eventSeq())
            {
                generator.writeNumberField("event_seq", answer.eventSeq());
            }
            if (0 != answer.siteEpoch())
            {
                generator.writeNumberField("site_epoch", answer.siteEpoch());
                if (answer.isApplied() && !operation.isDeposit())
                {
                    generator.writeBooleanField("inherited", answer.isInherited());
                }
            }
            generator.writeNumberField("partition", partition);
            generator.writeNumberField("offset", offset);
            generator.writeEndObject();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return out.toByteArray();
    }
}
