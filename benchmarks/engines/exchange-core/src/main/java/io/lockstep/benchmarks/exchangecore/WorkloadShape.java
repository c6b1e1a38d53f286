package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.SymbolType;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The parameters of a generated stream.
 *
 * @param symbols number of currency pairs.
 * @param depth resting orders over all pairs, built up by the fill phase and then maintained.
 * @param commands number of timed commands.
 * @param spread maximum distance of orders from the mid price, in ticks.
 * @param mix command mix of the timed part.
 */
record WorkloadShape(int symbols, int depth, int commands, int spread, Mix mix)
{
    static final int WHOLE = 1000;
    static final int USERS = 1000;
    static final int FIRST_SYMBOL_ID = 40_000;

    private static final int QUOTES = 4;
    private static final int FIRST_QUOTE_CURRENCY = 1;
    private static final int FIRST_BASE_CURRENCY = 1000;

    /** Shares of each kind of command in thousandths. The remainder are moves. */
    enum Mix
    {
        /** 71 % moves, as in exchange-core's own streams. */
        MOVE_HEAVY(125, 18, 1, 73, 73),
        /** 40 % IOC orders that all trade. */
        TRADE_HEAVY(450, 400, 10, 50, 40),
        /** One order that fills all resting orders. */
        SWEEP(0, 0, 0, 0, 0);

        final int gtc;
        final int ioc;
        final int fok;
        final int cancel;
        final int reduce;

        Mix(final int gtc, final int ioc, final int fok, final int cancel, final int reduce)
        {
            this.gtc = gtc;
            this.ioc = ioc;
            this.fok = fok;
            this.cancel = cancel;
            this.reduce = reduce;
        }
    }

    /**
     * Parses {@code NAME=VALUE} arguments named after the record's components. The defaults resemble {@code single-1m},
     * exchange-core's own benchmark stream.
     */
    static WorkloadShape parse(final List<String> arguments)
    {
        final Map<String, String> values = new HashMap<>(
            Map.of("symbols", "1", "depth", "1000", "commands", "1000000", "spread", "1000", "mix", "move_heavy"));
        for (final String argument : arguments)
        {
            final String[] words = argument.split("=", 2);
            if (words.length < 2 || null == values.replace(words[0], words[1]))
            {
                throw new IllegalArgumentException(
                    "must be NAME=VALUE with a name of " + values.keySet() + ": " + argument);
            }
        }
        return new WorkloadShape(Integer.parseInt(values.get("symbols")), Integer.parseInt(values.get("depth")),
            Integer.parseInt(values.get("commands")), Integer.parseInt(values.get("spread")),
            Mix.valueOf(values.get("mix").toUpperCase(Locale.ROOT)));
    }

    /** Pairs share base and quote currencies in distinct combinations, so each user needs few balances. */
    List<CoreSymbolSpecification> symbolSpecifications()
    {
        final int quotes = Math.min(QUOTES, symbols);
        return IntStream.range(0, symbols).mapToObj((symbol) -> CoreSymbolSpecification.builder()
            .symbolId(FIRST_SYMBOL_ID + symbol)
            .type(SymbolType.CURRENCY_EXCHANGE_PAIR)
            .baseCurrency(FIRST_BASE_CURRENCY + symbol / quotes)
            .quoteCurrency(FIRST_QUOTE_CURRENCY + symbol % quotes)
            .baseScaleK(100).quoteScaleK(10)
            .takerFee(1160).makerFee(847)
            .build()).toList();
    }
}
