package io.lockstep.gateway.model.candle;

import io.lockstep.projection.Instrument;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.ListIterator;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * The made-up candles before the first trade of a test market. They are a function of the seed, the instrument and that
 * trade, so nothing is stored. They count no trades and have no trade ids. Immutable.
 */
final class SyntheticPast
{
    private static final long DAYS = 1_100;
    private static final double STEPS_PER_DAY = TimeUnit.DAYS.toMillis(1) / (double)PriceLeg.STEP_MS;
    private static final double DAILY_VOLATILITY = 0.025;
    private static final double MIN_MOVE = 0.005;
    private static final double MAX_MOVE = 0.04;
    /** Mean reversion: the chance of a move away from the first price falls by this much per unit of log return. */
    private static final double REVERSION = 0.2;
    /**
     * The average turnover of a step, as a multiple of the minimum order size. It is similar to the market simulator's
     * turnover.
     */
    private static final double ORDERS_PER_STEP = 50;
    /** Keeps the turnover of a month within a long. */
    private static final double MAX_TICK_LOTS_PER_STEP = 5e10;

    private final Instrument instrument;
    private final long beginMs;
    private final long endMs;
    private final long lastPrice;
    private final BigInteger quotePerTickLot;
    /** Oldest first, without gaps. */
    private final Deque<PriceLeg> legs = new ArrayDeque<>();

    SyntheticPast(final long seed, final Instrument instrument, final long firstTradeMs, final long firstPrice)
    {
        this.instrument = instrument;
        endMs = CandleInterval.MINUTE_1.beginOf(firstTradeMs, 0);
        beginMs = Math.max(0, CandleInterval.DAY_1.shift(CandleInterval.DAY_1.beginOf(endMs, 0), -DAYS, 0));
        lastPrice = firstPrice;
        quotePerTickLot = BigDecimal.valueOf(instrument.tickSize()).multiply(BigDecimal.valueOf(instrument.lotSize()))
            .movePointRight(instrument.quote().scale() - instrument.priceScale() - instrument.quantityScale())
            .toBigInteger();
        walkBack(new SplittableRandom(new SplittableRandom(seed).nextLong() + instrument.symbol().hashCode()));
    }

    long beginMs()
    {
        return beginMs;
    }

    /** The start of the first trade's minute. */
    long endMs()
    {
        return endMs;
    }

    /** The price of the first trade, at which the past ends. */
    long lastPrice()
    {
        return lastPrice;
    }

    private void walkBack(final SplittableRandom random)
    {
        final long lastTicks = Math.max(1, lastPrice / instrument.tickSize());
        final double smallestOrder = Math.max(lastTicks, instrument.minNotional() / quotePerTickLot.doubleValue());
        final double tickLotsPerStep = Math.min(MAX_TICK_LOTS_PER_STEP, ORDERS_PER_STEP * smallestOrder);
        double logReturn = 0;
        double toTicks = lastTicks;
        for (long end = endMs / PriceLeg.STEP_MS; end > beginMs / PriceLeg.STEP_MS; end = legs.getFirst().begin())
        {
            final double move = PriceLeg.between(random, MIN_MOVE, MAX_MOVE);
            final double sigmas = move / (DAILY_VOLATILITY * PriceLeg.between(random, 0.7, 1.4));
            final long begin = Math.max(beginMs / PriceLeg.STEP_MS, end - (long)(sigmas * sigmas * STEPS_PER_DAY));
            final boolean isFall = PriceLeg.between(random, 0, 1) < 0.5 - REVERSION * logReturn;
            logReturn += isFall ? move : -move;
            final double fromTicks = lastTicks * StrictMath.exp(logReturn);
            final double average = (fromTicks + toTicks) / 2;
            final double lots = tickLotsPerStep * (end - begin) / average * PriceLeg.between(random, 0.5, 1.5);
            final double buyShare = isFall ? 0.47 : 0.53;
            legs.addFirst(new PriceLeg(
                begin, end, fromTicks, toTicks, PriceLeg.Flow.at((long)(lots * buyShare), average),
                PriceLeg.Flow.at((long)(lots * (1 - buyShare)), average), random.nextLong()));
            toTicks = fromTicks;
        }
    }

    /** Adds the past to consecutive candles of real trades, in place. */
    void addTo(final List<Candle> candles)
    {
        if (!candles.isEmpty() && candles.get(0).openTimeMs() < endMs)
        {
            final Collector collector = new Collector(candles.listIterator());
            legs.forEach(collector::add);
            collector.finishCandle();
        }
    }

    /** Sums legs, oldest first, into candles. It splits only the legs that span a candle's boundary. */
    private final class Collector
    {
        private final ListIterator<Candle> candles;
        private Candle real;
        private boolean isEmpty = true;
        private double openTicks;
        private double highTicks;
        private double lowTicks;
        private double closeTicks;
        private long buyLots;
        private long buyTickLots;
        private long lots;
        private long tickLots;

        private Collector(final ListIterator<Candle> candles)
        {
            this.candles = candles;
            real = candles.next();
        }

        private void add(final PriceLeg leg)
        {
            final long fromMs = leg.begin() * PriceLeg.STEP_MS;
            final long toMs = leg.end() * PriceLeg.STEP_MS;
            if (fromMs > real.closeTimeMs() && candles.hasNext())
            {
                finishCandle();
                real = candles.next();
            }
            if (fromMs == toMs || toMs <= real.openTimeMs() || fromMs > real.closeTimeMs())
            {
                return;
            }
            if (fromMs >= real.openTimeMs() && toMs <= real.closeTimeMs() + 1)
            {
                sum(leg);
                return;
            }
            for (final PriceLeg part : leg.split())
            {
                add(part);
            }
        }

        private void sum(final PriceLeg leg)
        {
            if (isEmpty)
            {
                isEmpty = false;
                openTicks = leg.fromTicks();
                highTicks = openTicks;
                lowTicks = openTicks;
            }
            closeTicks = leg.toTicks();
            highTicks = Math.max(highTicks, closeTicks);
            lowTicks = Math.min(lowTicks, closeTicks);
            buyLots += leg.buys().lots();
            buyTickLots += leg.buys().tickLots();
            lots += leg.buys().lots() + leg.sells().lots();
            tickLots += leg.buys().tickLots() + leg.sells().tickLots();
        }

        private void finishCandle()
        {
            if (isEmpty)
            {
                return;
            }
            // Rounding outwards keeps the average price between the low and the high.
            final long high = price(Math.ceil(highTicks));
            final long low = price(Math.floor(lowTicks));
            final boolean hasTrades = real.count() > 0;
            final BigInteger lot = BigInteger.valueOf(instrument.lotSize());
            candles.set(new Candle(
                real.openTimeMs(), real.closeTimeMs(), price(openTicks),
                hasTrades ? Math.max(high, real.highPrice()) : high,
                hasTrades ? Math.min(low, real.lowPrice()) : low,
                hasTrades ? real.closePrice() : price(closeTicks),
                plus(real.quantity(), lots, lot), plus(real.quoteAmount(), tickLots, quotePerTickLot),
                plus(real.takerBuyQuantity(), buyLots, lot),
                plus(real.takerBuyQuoteAmount(), buyTickLots, quotePerTickLot),
                real.count(), real.firstTradeId(), real.lastTradeId()));
            isEmpty = true;
            buyLots = 0;
            buyTickLots = 0;
            lots = 0;
            tickLots = 0;
        }
    }

    private long price(final double ticks)
    {
        final long tickSize = instrument.tickSize();
        return Math.max(1, Math.min(instrument.maxPrice() / tickSize, Math.round(ticks))) * tickSize;
    }

    private static BigInteger plus(final BigInteger sum, final long count, final BigInteger unit)
    {
        return sum.add(BigInteger.valueOf(count).multiply(unit));
    }
}
