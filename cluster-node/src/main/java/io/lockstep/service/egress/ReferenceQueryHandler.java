package io.lockstep.service.egress;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.client.AssetQueryDecoder;
import io.lockstep.sbe.client.AssetReportEncoder;
import io.lockstep.sbe.client.InstrumentQueryDecoder;
import io.lockstep.sbe.client.InstrumentReportEncoder;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.session.CommandContext;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/** Answers the queries for instruments and assets. Each method returns NONE if it has replied. It changes no state. */
public final class ReferenceQueryHandler
{
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[HEADER_LENGTH + InstrumentReportEncoder.BLOCK_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final InstrumentReportEncoder instrumentReport = new InstrumentReportEncoder();
    private final AssetReportEncoder assetReport = new AssetReportEncoder();
    private final CommandContext command;
    private final Egress egress;
    private final ExchangeStateMachine core;

    ReferenceQueryHandler(final CommandContext command, final Egress egress, final ExchangeStateMachine core)
    {
        this.command = command;
        this.egress = egress;
        this.core = core;
    }

    public RejectCode answer(final InstrumentQueryDecoder query)
    {
        final int symbolOffset = query.offset() + InstrumentQueryDecoder.symbolEncodingOffset();
        final Instrument instrument = InstrumentQueryDecoder.instrumentIdNullValue() == query.instrumentId() ?
            core.referenceData().instrumentBySymbol(query.buffer().getLong(symbolOffset, ByteOrder.LITTLE_ENDIAN),
            query.buffer().getLong(symbolOffset + Long.BYTES, ByteOrder.LITTLE_ENDIAN)) :
            core.referenceData().instrument(query.instrumentId());
        if (null == instrument)
        {
            return RejectCode.UNKNOWN_INSTRUMENT;
        }
        if (egress.isSending())
        {
            final InstrumentDefinition rules = instrument.definition();
            instrumentReport.wrapAndApplyHeader(buffer, 0, header).correlationId(command.correlationId)
                .tickSize(rules.tickSize()).minPrice(rules.minPrice()).maxPrice(rules.maxPrice())
                .lotSize(rules.lotSize()).minQuantity(rules.minQuantity()).maxQuantity(rules.maxQuantity())
                .minNotional(rules.minNotional()).maxNotional(rules.maxNotional())
                .instrumentId(rules.instrumentId()).baseAssetId(rules.baseAssetId()).quoteAssetId(rules.quoteAssetId())
                .priceScale((short)rules.priceScale()).quantityScale((short)rules.quantityScale())
                .instrumentStatus(InstrumentStatus.get((short)instrument.status().code()));
            AsciiFields.put(buffer, HEADER_LENGTH + InstrumentReportEncoder.symbolEncodingOffset(), rules.symbol());
            egress.send(command.session, buffer, instrumentReport.limit());
        }
        return RejectCode.NONE;
    }

    public RejectCode answer(final AssetQueryDecoder query)
    {
        final Asset asset = core.referenceData().asset(query.assetId());
        if (null == asset)
        {
            return RejectCode.UNKNOWN_ASSET;
        }
        if (egress.isSending())
        {
            assetReport.wrapAndApplyHeader(buffer, 0, header).correlationId(command.correlationId)
                .assetId(asset.assetId()).scale((short)asset.scale());
            AsciiFields.put(buffer, HEADER_LENGTH + AssetReportEncoder.codeEncodingOffset(), asset.code());
            egress.send(command.session, buffer, assetReport.limit());
        }
        return RejectCode.NONE;
    }
}
