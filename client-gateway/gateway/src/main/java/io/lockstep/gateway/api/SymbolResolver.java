package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;

/** Resolves the symbols and asset codes of a request against the current reference data. Thread-safe. */
public final class SymbolResolver
{
    /** Asset ids range from 1 to this. */
    public static final int MAX_ASSETS = 4_096;

    private final AsyncClusterClient port;

    public SymbolResolver(final AsyncClusterClient port)
    {
        this.port = port;
    }

    public ReferenceData referenceData()
    {
        return port.referenceData();
    }

    public Instrument mandatoryInstrument(final HttpCall call)
    {
        return instrumentOf(call.params().mandatory("symbol"));
    }

    public Instrument optionalInstrument(final HttpCall call)
    {
        final String symbol = call.params().optional("symbol");
        return null == symbol ? null : instrumentOf(symbol);
    }

    public Instrument instrumentOf(final String symbol)
    {
        final Instrument instrument = referenceData().instrument(symbol);
        if (null == instrument)
        {
            requireReady();
            throw ApiErrors.unknownSymbol("symbol");
        }
        return instrument;
    }

    public Asset mandatoryAsset(final HttpCall call, final String name)
    {
        final Asset asset = referenceData().asset(call.params().mandatory(name));
        if (null == asset)
        {
            requireReady();
            throw ApiErrors.invalid(name, "no such asset");
        }
        return asset;
    }

    /** Resolves an asset from the parameter with its id, or else from the one with its code. */
    public Asset assetOf(final HttpCall call, final String idName, final String codeName)
    {
        if (!call.params().has(idName))
        {
            if (!call.params().has(codeName))
            {
                throw ApiErrors.mandatory(idName);
            }
            return mandatoryAsset(call, codeName);
        }
        final int assetId = (int)call.params().mandatoryLong(idName, 1, MAX_ASSETS);
        final Asset asset = referenceData().asset(assetId);
        if (null == asset)
        {
            requireReady();
            throw ApiErrors.invalid(idName, "no asset has the id " + assetId);
        }
        return asset;
    }

    /** While the read model is catching up, a missing symbol may still exist, so report busy instead. */
    private void requireReady()
    {
        final String notReady = port.status().notReady();
        if (null != notReady)
        {
            throw ApiErrors.busy(notReady);
        }
    }
}
