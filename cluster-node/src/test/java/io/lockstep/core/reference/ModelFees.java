package io.lockstep.core.reference;

import io.lockstep.core.types.RejectCode;

import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/** The reference model's fee rates, by fee group and instrument. */
final class ModelFees
{
    /** Maker and taker rate in millionths. */
    record Rates(int makerPpm, int takerPpm)
    {
        boolean areValid(final Limits limits)
        {
            return Math.abs((long)makerPpm) <= limits.maxFeePpm && takerPpm >= 0 && takerPpm <= limits.maxFeePpm &&
                (long)makerPpm + takerPpm >= 0;
        }
    }

    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    /** Whose rates: group 0 for an instrument's own, instrument 0 for everywhere. */
    record Key(int feeGroupId, int instrumentId) implements Comparable<Key>
    {
        @Override
        public int compareTo(final Key other)
        {
            final int groups = Integer.compare(feeGroupId, other.feeGroupId);
            return 0 != groups ? groups : Integer.compare(instrumentId, other.instrumentId);
        }
    }

    private final Map<Key, Rates> rates = new TreeMap<>();
    private final Limits limits;
    private final ModelCatalog catalog;
    private final ModelEvents events;

    ModelFees(final Limits limits, final ModelCatalog catalog, final ModelEvents events)
    {
        this.limits = limits;
        this.catalog = catalog;
        this.events = events;
    }

    Answer set(final int feeGroupId, final int instrumentId, final int makerPpm, final int takerPpm)
    {
        Refused.when(feeGroupId < 0, RejectCode.INVALID_REFERENCE_DATA);
        Refused.when(0 == feeGroupId && 0 == instrumentId, RejectCode.INVALID_COMBINATION);
        Refused.when(0 != instrumentId && null == catalog.instruments.get(instrumentId),
            RejectCode.UNKNOWN_INSTRUMENT);
        final Rates wanted = new Rates(makerPpm, takerPpm);
        Refused.when(!wanted.areValid(limits), RejectCode.INVALID_REFERENCE_DATA);
        final Rates now = 0 == feeGroupId ? own(catalog.instruments.get(instrumentId)) :
            rates.get(new Key(feeGroupId, instrumentId));
        if (wanted.equals(now))
        {
            return Answer.duplicate();
        }
        Refused.when(
            0 != feeGroupId && null == now && groupRates().size() >= limits.maxFeeRates, RejectCode.BUSY);
        rates.put(new Key(feeGroupId, instrumentId), wanted);
        events.feesChanged(feeGroupId, instrumentId, wanted);
        return Answer.done();
    }

    Rates of(final ModelAccount account, final ModelInstrument instrument)
    {
        if (account.feeGroupId > 0)
        {
            final Rates here = rates.get(new Key(account.feeGroupId, instrument.definition.instrumentId()));
            if (null != here)
            {
                return here;
            }
            final Rates everywhere = rates.get(new Key(account.feeGroupId, 0));
            if (null != everywhere)
            {
                return everywhere;
            }
        }
        return own(instrument);
    }

    Rates own(final ModelInstrument instrument)
    {
        final Rates set = rates.get(new Key(0, instrument.definition.instrumentId()));
        return null != set ? set :
            new Rates(instrument.definition.makerFeePpm(), instrument.definition.takerFeePpm());
    }

    /** A fee is rounded up, a rebate (negative) down, towards zero, and no more than revenue has. */
    static long fee(final long received, final int ppm, final long revenueHas)
    {
        final BigInteger product = BigInteger.valueOf(received).multiply(BigInteger.valueOf(Math.abs((long)ppm)));
        if (ppm >= 0)
        {
            return product.add(MILLION).subtract(BigInteger.ONE).divide(MILLION).longValueExact();
        }
        return -Math.min(product.divide(MILLION).longValueExact(), revenueHas);
    }

    /** In order, without the instruments' own. */
    Map<Key, Rates> groupRates()
    {
        final Map<Key, Rates> groups = new TreeMap<>(rates);
        groups.keySet().removeIf(key -> 0 == key.feeGroupId);
        return groups;
    }
}
