package io.lockstep.client.event;

import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;

import java.util.HashMap;
import java.util.Map;

/**
 * The assets that the event stream has announced. Each sink keeps its own instance, and restores it from its own store.
 * Not thread-safe.
 */
public final class ReferenceData
{
    /**
     * An asset.
     *
     * @param assetId starts at 1.
     * @param scale the decimal places of the minor unit.
     * @param code the ticker symbol, such as BTC.
     */
    public record Asset(int assetId, int scale, String code)
    {
    }

    private final Map<Integer, Asset> assets = new HashMap<>();

    /**
     * Records the asset of an AssetCreated event. Returns true for every reference data event, including those of
     * instruments and fees, which are not retained.
     */
    public boolean learn(final EventView event)
    {
        return switch (event.templateId())
        {
            case AssetCreatedDecoder.TEMPLATE_ID ->
            {
                final AssetCreatedDecoder asset = event.asset();
                put(new Asset(asset.assetId(), asset.scale(), asset.code()));
                yield true;
            }
            case InstrumentCreatedDecoder.TEMPLATE_ID, InstrumentStatusChangedDecoder.TEMPLATE_ID,
                InstrumentUpdatedDecoder.TEMPLATE_ID, FeesChangedDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Adds or replaces an asset. */
    public void put(final Asset asset)
    {
        assets.put(asset.assetId(), asset);
    }

    /**
     * Returns an asset.
     *
     * @throws IllegalStateException if the asset is unknown.
     */
    public Asset asset(final int assetId)
    {
        final Asset asset = assets.get(assetId);
        if (null == asset)
        {
            throw new IllegalStateException("asset " + assetId + " is unknown: no AssetCreated event was seen");
        }
        return asset;
    }

    /** Removes all assets. */
    public void clear()
    {
        assets.clear();
    }
}
