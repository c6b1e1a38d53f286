package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.json.JsonFactories;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The instruments that a market data request selects.
 *
 * @param named the instruments in {@code symbol} or {@code symbols}; null for all.
 * @param isOne whether {@code symbol} was sent, which asks for an object instead of an array.
 * @param status the required status; null for any.
 */
record InstrumentSelection(List<Instrument> named, boolean isOne, SymbolStatus status)
{
    private static final JsonFactory JSON = JsonFactories.builder().build();

    static InstrumentSelection of(final Params params, final Function<String, Instrument> instruments)
    {
        final String symbol = params.optional("symbol");
        final String symbols = params.optional("symbols");
        final SymbolStatus status = SymbolStatus.optional(params);
        if (null != symbol && null != symbols)
        {
            throw ApiErrors.notRequired("symbols", "send symbol or symbols")
                .forBinanceKeys(-1128, ApiErrors.BAD_COMBINATION);
        }
        if (null != symbol)
        {
            return new InstrumentSelection(List.of(instruments.apply(symbol)), true, status);
        }
        return new InstrumentSelection(null == symbols ? null : distinct(symbols, instruments), false, status);
    }

    /**
     * Rejects a list that names an instrument twice. It compares instruments, because a symbol has several spellings.
     * The list thus cannot be longer than the number of markets.
     */
    private static List<Instrument> distinct(final String symbols, final Function<String, Instrument> instruments)
    {
        final Map<Integer, Instrument> byId = new LinkedHashMap<>();
        for (final String symbol : strings("symbols", symbols))
        {
            final Instrument instrument = instruments.apply(symbol);
            if (null != byId.put(instrument.instrumentId(), instrument))
            {
                throw ApiErrors.badRequest(
                    -1151, "Symbol is present multiple times in the list.",
                    "symbols: " + instrument.compactSymbol() + " may be there once");
            }
        }
        return List.copyOf(byId.values());
    }

    /** The number of instruments before filtering by status. */
    int size(final ReferenceData referenceData)
    {
        return null == named ? referenceData.instruments().size() : named.size();
    }

    /** The selected instruments in their current state, which may have changed since the request was parsed. */
    List<Instrument> in(final ReferenceData referenceData)
    {
        final Collection<Instrument> wanted = null == named ? referenceData.instruments() : named;
        final List<Instrument> selected = new ArrayList<>(wanted.size());
        for (final Instrument each : wanted)
        {
            final Instrument instrument = referenceData.instrument(each.instrumentId());
            if (null == status || status == SymbolStatus.of(instrument, referenceData))
            {
                selected.add(instrument);
            }
            else if (isOne)
            {
                throw ApiErrors.badRequest(
                    -1220, "The symbol's status does not match the requested symbolStatus.",
                    "symbolStatus: is " + SymbolStatus.of(instrument, referenceData) + ", not " + status);
            }
        }
        return selected;
    }

    /** Parses a JSON array of strings. */
    static List<String> strings(final String name, final String json)
    {
        final List<String> strings = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json))
        {
            if (JsonToken.START_ARRAY == parser.nextToken())
            {
                while (JsonToken.VALUE_STRING == parser.nextToken())
                {
                    strings.add(parser.getString());
                }
                if (JsonToken.END_ARRAY == parser.currentToken() && null == parser.nextToken())
                {
                    return strings;
                }
            }
        }
        catch (final JacksonException ex)
        {
            // Malformed JSON gets the same error, below.
        }
        throw ApiErrors.invalid(name, "must be a JSON list of strings, such as [\"BTCUSDT\"]")
            .forBinanceKeys(-1135, "JSON sent for parameter '" + name + "' is not valid");
    }
}
