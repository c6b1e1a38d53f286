package io.lockstep.market;

import io.lockstep.client.EventTail;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import org.agrona.DirectBuffer;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The assets and instruments of an exchange, rebuilt by replaying its events. Replay is slow on a long history, so it
 * happens only when a name or an id is taken, or a free id is needed. Single-threaded.
 */
final class ReferenceDataReader
{
    private static final int FRAGMENT_LIMIT = 1_000;
    /** The highest id of an asset, and of an instrument. */
    private static final int MAX_ID = 4_096;

    private final Map<String, KnownAsset> assets = new HashMap<>();
    private final Map<String, Instrument> instruments = new HashMap<>();
    private final EventView view = new EventView();
    private final BitSet assetIds = new BitSet();
    private final BitSet instrumentIds = new BitSet();

    private ReferenceDataReader()
    {
    }

    private record KnownAsset(int assetId, int scale)
    {
    }

    private record Instrument(
        int instrumentId, int baseAssetId, int quoteAssetId, int priceScale, int quantityScale, long tickSize,
        long lotSize, long maxPrice, long maxQuantity, long minNotional)
    {
    }

    /**
     * Replays all events up to and including {@code eventSeq}.
     *
     * @param context of the tail; this method sets the handler.
     * @param session polled during the replay, so that it does not time out.
     */
    static ReferenceDataReader read(final EventTail.Context context, final long eventSeq, final ExchangeSession session)
    {
        final ReferenceDataReader catalogue = new ReferenceDataReader();
        try (EventTail tail = EventTail.launch(context.handler(
            (buffer, offset, length, seq, endPosition, chainHash) -> catalogue.onEvent(buffer, offset))))
        {
            while (tail.eventSeq() < eventSeq)
            {
                if (0 == tail.poll(FRAGMENT_LIMIT) + session.receive())
                {
                    session.rest();
                }
            }
        }
        return catalogue;
    }

    private void onEvent(final DirectBuffer buffer, final int offset)
    {
        view.wrap(buffer, offset).requireKnownOrSkippable();
        if (AssetCreatedDecoder.TEMPLATE_ID == view.templateId())
        {
            final AssetCreatedDecoder asset = view.asset();
            assetIds.set(asset.assetId());
            assets.put(asset.code(), new KnownAsset(asset.assetId(), asset.scale()));
        }
        else if (InstrumentCreatedDecoder.TEMPLATE_ID == view.templateId())
        {
            final InstrumentCreatedDecoder instrument = view.instrument();
            instrumentIds.set(instrument.instrumentId());
            // The Binance API drops the underscore, and resolves a symbol to the instrument created first.
            instruments.putIfAbsent(instrument.symbol().replace("_", ""), new Instrument(
                instrument.instrumentId(), instrument.baseAssetId(), instrument.quoteAssetId(), instrument.priceScale(),
                instrument.quantityScale(), instrument.tickSize(), instrument.lotSize(), instrument.maxPrice(),
                instrument.maxQuantity(), instrument.minNotional()));
        }
        else if (InstrumentUpdatedDecoder.TEMPLATE_ID == view.templateId())
        {
            final InstrumentUpdatedDecoder rules = view.instrumentUpdated();
            instruments.replaceAll((symbol, old) -> old.instrumentId() != rules.instrumentId() ? old : new Instrument(
                old.instrumentId(), old.baseAssetId(), old.quoteAssetId(), old.priceScale(), old.quantityScale(),
                rules.tickSize(), rules.lotSize(), rules.maxPrice(), rules.maxQuantity(), rules.minNotional()));
        }
    }

    /** Returns the asset whose code is the coin's name, or null. */
    Asset asset(final Coin coin)
    {
        final KnownAsset found = assets.get(coin.name());
        return null == found ? null : new Asset(coin, found.assetId(), found.scale());
    }

    /**
     * Returns the existing market with this symbol and these assets, with the exchange's trading rules; null if there
     * is none.
     */
    Market market(final Market wanted, final int baseAssetId, final int quoteAssetId)
    {
        final Instrument found = instruments.get(wanted.httpSymbol());
        if (null == found || found.baseAssetId() != baseAssetId || found.quoteAssetId() != quoteAssetId)
        {
            return null;
        }
        return new Market(
            found.instrumentId(), wanted.base(), wanted.quote(), found.priceScale(), found.quantityScale(),
            found.tickSize(), found.lotSize(), found.maxPrice(), found.maxQuantity(), found.minNotional(),
            wanted.quoteDollars());
    }

    /** Returns true if an instrument has this symbol, regardless of its assets. */
    boolean isNameTaken(final Market wanted)
    {
        return instruments.containsKey(wanted.httpSymbol());
    }

    int nextAssetId()
    {
        return takeNextId(assetIds);
    }

    int nextInstrumentId()
    {
        return takeNextId(instrumentIds);
    }

    /** Takes the id after the highest one, or the lowest free id if that would exceed the limit. */
    private static int takeNextId(final BitSet ids)
    {
        final int id = ids.length() <= MAX_ID ? Math.max(1, ids.length()) : ids.nextClearBit(1);
        ids.set(id);
        return id;
    }
}
