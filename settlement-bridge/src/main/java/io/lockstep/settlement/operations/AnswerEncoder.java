package io.lockstep.settlement.operations;

import io.lockstep.json.JsonFactories;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

import java.io.ByteArrayOutputStream;

/** Encodes a record of {@code balance.operations.results}. Amounts are strings, as in {@code balance.events}. */
final class AnswerEncoder
{
    private static final JsonFactory JSON = JsonFactories.builder().build();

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
        try (JsonGenerator generator = JSON.createGenerator(ObjectWriteContext.empty(), out))
        {
            generator.writeStartObject();
            if (null != requestId)
            {
                generator.writeStringProperty("request_id", requestId);
            }
            generator.writeBooleanProperty("success", answer.isApplied());
            generator.writeStringProperty("message", answer.isApplied() ? "ok" : answer.message());
            generator.writeStringProperty("code", answer.code().name());
            if (null != operation)
            {
                generator.writeStringProperty("type", operation.isDeposit() ? "TransferIn" : "TransferOut");
                generator.writeNumberProperty("user_id", operation.userId());
                generator.writeNumberProperty("asset_id", operation.assetId());
                generator.writeStringProperty("amount_raw", Long.toString(operation.amount()));
            }
            if (answer.isApplied())
            {
                generator.writeStringProperty("avail_raw", Long.toString(answer.available()));
                generator.writeStringProperty("frozen_raw", Long.toString(answer.held()));
            }
            if (answer.isApplied() || answer.isDuplicate())
            {
                generator.writeBooleanProperty("duplicate", answer.isDuplicate());
            }
            if (0 != answer.eventSeq())
            {
                generator.writeNumberProperty("event_seq", answer.eventSeq());
            }
            if (0 != answer.siteEpoch())
            {
                generator.writeNumberProperty("site_epoch", answer.siteEpoch());
                if (answer.isApplied() && !operation.isDeposit())
                {
                    generator.writeBooleanProperty("inherited", answer.isInherited());
                }
            }
            generator.writeNumberProperty("partition", partition);
            generator.writeNumberProperty("offset", offset);
            generator.writeEndObject();
        }
        return out.toByteArray();
    }
}
