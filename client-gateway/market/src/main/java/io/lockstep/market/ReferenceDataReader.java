package io.lockstep.market;

import io.lockstep.client.EventTail;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.Map;

/**
 * The assets and instruments of an exchange, rebuilt by replaying its events. Replay is slow on a long history, so it
 * happens only when one of the market's names or ids is already taken. Single-threaded.
 */
final class ReferenceDataReader
{
    private static final int FRAGMENT_LIMIT = 1_000;

    private final Map<String, Asset> assets = new HashMap<>();
    private final Map<String, Instrument> instruments = new HashMap<>();
    private final EventView view = new EventView();
    private int lastAssetId;
    private int lastInstrumentId;

    private ReferenceDataReader()
    {
    }

    /** An existing instrument with the ids of its two assets. */
    private record Instrument(Market market, int baseAssetId, int quoteAssetId)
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
        view.wrap(buffer, offset).requireKnown();
        if (AssetCreatedDecoder.TEMPLATE_ID == view.templateId())
        {
            final AssetCreatedDecoder asset = view.asset();
            lastAssetId = Math.max(lastAssetId, asset.assetId());
            for (final Coin coin : Coin.ALL)
            {
                if (coin.name().equals(asset.code()))
                {
                    assets.put(coin.name(), new Asset(coin, asset.assetId(), asset.scale()));
                }
            }
        }
        else if (InstrumentCreatedDecoder.TEMPLATE_ID == view.templateId())
        {
            final InstrumentCreatedDecoder instrument = view.instrument();
            lastInstrumentId = Math.max(lastInstrumentId, instrument.instrumentId());
            for (final Market market : Market.ALL)
            {
                // The Binance API drops the underscore, and resolves a symbol to the instrument created first.
                if (market.httpSymbol().equals(instrument.symbol().replace("_", "")))
                {
                    instruments.putIfAbsent(market.httpSymbol(), new Instrument(
                        new Market(
                            instrument.instrumentId(), market.base(), market.quote(), instrument.priceScale(),
                            instrument.quantityScale(), instrument.tickSize(), instrument.lotSize(),
                            instrument.maxPrice(), instrument.maxQuantity(), instrument.minNotional(),
                            market.quoteDollars()),
                        instrument.baseAssetId(), instrument.quoteAssetId()));
                }
            }
        }
    }

    /** Returns the asset whose code is the coin's name, or null. */
    Asset asset(final Coin coin)
    {
        return assets.get(coin.name());
    }

    /**
     * Returns the existing market with this symbol and these assets, with the exchange's trading rules; null if there
     * is none.
     */
    Market market(final Market wanted, final int baseAssetId, final int quoteAssetId)
    {
        final Instrument found = instruments.get(wanted.httpSymbol());
        return null != found && found.baseAssetId() == baseAssetId && found.quoteAssetId() == quoteAssetId ?
            found.market() : null;
    }

    /** Returns true if an instrument has this symbol, regardless of its assets. */
    boolean isNameTaken(final Market wanted)
    {
        return instruments.containsKey(wanted.httpSymbol());
    }

    int nextAssetId()
    {
        return ++lastAssetId;
    }

    int nextInstrumentId()
    {
        return ++lastInstrumentId;
    }
}
