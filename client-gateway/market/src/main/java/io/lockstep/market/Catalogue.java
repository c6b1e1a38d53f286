package io.lockstep.market;

import io.lockstep.client.EventTail;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.Map;

/**
 * The assets and instruments of an exchange, read from its recorded events. That takes a while on an exchange with a
 * long past, so it is done only where something of the market's names was there before. Single-threaded.
 */
final class Catalogue
{
    private static final int FRAGMENT_LIMIT = 1_000;

    private final Map<String, Asset> assets = new HashMap<>();
    private final Map<String, Instrument> instruments = new HashMap<>();
    private final EventView view = new EventView();
    private int lastAssetId;
    private int lastInstrumentId;

    private Catalogue()
    {
    }

    /** An instrument, and the ids of what it trades. */
    private record Instrument(Market market, int baseAssetId, int quoteAssetId)
    {
    }

    /**
     * Read all events up to one.
     *
     * @param context  of the tail, all but the handler.
     * @param eventSeq of the last event to read.
     * @param session  that is kept open meanwhile.
     * @return what there is.
     */
    static Catalogue read(final EventTail.Context context, final long eventSeq, final ExchangeSession session)
    {
        final Catalogue catalogue = new Catalogue();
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
                // The HTTP dialect knows both spellings by the name of the first.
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

    /** The asset with a coin's name; null when there is none. */
    Asset asset(final Coin coin)
    {
        return assets.get(coin.name());
    }

    /** The market of the same name and coins, with the rules that it has; null when there is none. */
    Market market(final Market wanted, final int baseAssetId, final int quoteAssetId)
    {
        final Instrument found = instruments.get(wanted.httpSymbol());
        return null != found && found.baseAssetId() == baseAssetId && found.quoteAssetId() == quoteAssetId ?
            found.market() : null;
    }

    /** Is there an instrument of that name, whatever it trades? */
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
