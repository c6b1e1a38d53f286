package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import org.agrona.collections.Long2ObjectHashMap;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

/**
 * The verifier's model of assets, instruments, accounts and fees. It computes expected amounts and fee rates.
 * Single-threaded.
 */
final class ReferenceDataModel
{
    private static final int INSTRUMENTS_OWN_GROUP = 0;
    private static final int EVERYWHERE = 0;
    private static final int INSTRUMENT_BITS = 32;

    private final Check changes = new Check("reference data");
    private final Map<Integer, Integer> assetScales = new HashMap<>();
    private final Map<Integer, String> assetCodes = new HashMap<>();
    private final Map<Integer, InstrumentState> instruments = new HashMap<>();
    private final Long2ObjectHashMap<AccountState> accounts = new Long2ObjectHashMap<>();
    private final Map<Long, int[]> fees = new HashMap<>();

    static final class InstrumentState
    {
        final int baseAssetId;
        final int quoteAssetId;
        private final int priceScale;
        private final int quantityScale;
        private int makerFeePpm;
        private int takerFeePpm;
        private InstrumentStatus status;
        long tickSize;
        long lotSize;
        long lastPrice;

        private InstrumentState(final InstrumentCreatedDecoder created)
        {
            baseAssetId = created.baseAssetId();
            quoteAssetId = created.quoteAssetId();
            tickSize = created.tickSize();
            lotSize = created.lotSize();
            priceScale = created.priceScale();
            quantityScale = created.quantityScale();
            makerFeePpm = created.makerFeePpm();
            takerFeePpm = created.takerFeePpm();
            status = created.instrumentStatus();
        }
    }

    private static final class AccountState
    {
        private int feeGroupId;
        private AccountStatus status;
    }

    void asset(final AssetCreatedDecoder asset)
    {
        final int assetId = asset.assetId();
        assetCodes.put(assetId, asset.code());
        changes.require(null == assetScales.put(assetId, asset.scale()),
            () -> "asset " + assetId + " was created twice");
    }

    void instrument(final InstrumentCreatedDecoder created)
    {
        final int instrumentId = created.instrumentId();
        changes.require(null == instruments.put(instrumentId, new InstrumentState(created)),
            () -> "instrument " + instrumentId + " was created twice");
    }

    void instrumentRules(final InstrumentUpdatedDecoder rules)
    {
        final int instrumentId = rules.instrumentId();
        final InstrumentState state = instruments.get(instrumentId);
        if (null == state || rules.tickSize() <= 0 || rules.lotSize() <= 0)
        {
            changes.fail("instrument " + instrumentId + " was updated, but does not exist or has no tick or lot size");
            return;
        }

        state.tickSize = rules.tickSize();
        state.lotSize = rules.lotSize();
        if (InstrumentUpdatedDecoder.newReferencePriceNullValue() != rules.newReferencePrice())
        {
            state.lastPrice = rules.newReferencePrice();
        }
        final long onTick = state.lastPrice / state.tickSize * state.tickSize;
        final long rounded = 0 == state.lastPrice ? 0 : Math.min(Math.max(onTick, rules.minPrice()), rules.maxPrice());
        final long reported = Math.max(0, rules.lastPrice());
        changes.require(rounded == reported,
            () -> "instrument " + instrumentId + " has the last price " + reported + " instead of " + rounded);
        final long exact = rules.exactLastPrice();
        if (InstrumentUpdatedDecoder.exactLastPriceNullValue() == exact)
        {
            // At feature level 7 the core continues with the rounded price.
            state.lastPrice = rounded;
        }
        else
        {
            changes.require(state.lastPrice == exact, () ->
                "instrument " + instrumentId + " has the exact last price " + exact + " instead of " + state.lastPrice);
        }
    }

    boolean isTrading(final int instrumentId)
    {
        final InstrumentState state = instrument(instrumentId);
        return null != state && InstrumentStatus.TRADING == state.status;
    }

    void instrumentStatus(final InstrumentStatusChangedDecoder change)
    {
        final int instrumentId = change.instrumentId();
        final InstrumentState state = instruments.get(instrumentId);
        final InstrumentStatus before = null == state ? null : state.status;
        final InstrumentStatus after = change.instrumentStatus();
        // A change from HALT to HALT is valid: it excludes the instrument from the next ResumeTrading.
        changes.require(null != before && before == change.oldStatus() &&
            (before != after || InstrumentStatus.HALT == after), () -> "instrument " + instrumentId + " went from " +
            change.oldStatus() + " to " + after + ", it was " + before);
        if (null != state)
        {
            state.status = after;
        }
    }

    void account(final AccountCreatedDecoder created)
    {
        final long accountId = created.accountId();
        final AccountState state = new AccountState();
        state.feeGroupId = created.feeGroupId();
        state.status = created.accountStatus();
        changes.require(null == accounts.put(accountId, state), () -> "account " + accountId + " was created twice");
    }

    void account(final AccountChangedDecoder change)
    {
        final long accountId = change.accountId();
        final AccountState state = accounts.get(accountId);
        changes.require(null != state &&
            (state.feeGroupId != change.feeGroupId() || state.status != change.accountStatus()),
            () -> "account " + accountId +
            (null == state ? " was never created" : " has a change event that changes nothing"));
        if (null != state)
        {
            state.feeGroupId = change.feeGroupId();
            state.status = change.accountStatus();
        }
    }

    void fees(final FeesChangedDecoder change)
    {
        final boolean isEverywhere = FeesChangedDecoder.instrumentIdNullValue() == change.instrumentId();
        final int instrumentId = isEverywhere ? EVERYWHERE : change.instrumentId();
        final int group = change.feeGroupId();
        final InstrumentState instrument = instruments.get(instrumentId);
        changes.require(isEverywhere ? INSTRUMENTS_OWN_GROUP != group : null != instrument,
            () -> "fees of group " + group + " in instrument " + instrumentId + ", which does not exist");
        if (INSTRUMENTS_OWN_GROUP != group)
        {
            fees.put(feeKey(group, instrumentId), new int[]{change.makerFeePpm(), change.takerFeePpm()});
        }
        else if (null != instrument)
        {
            instrument.makerFeePpm = change.makerFeePpm();
            instrument.takerFeePpm = change.takerFeePpm();
        }
    }

    private static long feeKey(final long group, final long instrumentId)
    {
        return group << INSTRUMENT_BITS | instrumentId;
    }

    /** Returns null for an unknown instrument. */
    InstrumentState instrument(final int instrumentId)
    {
        return instruments.get(instrumentId);
    }

    /** Returns the account's current fee rate in parts per million, or null for an unknown account or instrument. */
    Integer ratePpm(final long accountId, final int instrumentId, final boolean isMaker)
    {
        final AccountState account = accounts.get(accountId);
        final InstrumentState instrument = instruments.get(instrumentId);
        if (null == account || null == instrument)
        {
            return null;
        }
        int[] rates = null;
        if (INSTRUMENTS_OWN_GROUP != account.feeGroupId)
        {
            rates = fees.get(feeKey(account.feeGroupId, instrumentId));
            rates = null == rates ? fees.get(feeKey(account.feeGroupId, EVERYWHERE)) : rates;
        }
        if (null == rates)
        {
            return isMaker ? instrument.makerFeePpm : instrument.takerFeePpm;
        }
        return rates[isMaker ? 0 : 1];
    }

    /**
     * Computes price × quantity × 10^(quote scale − price scale − quantity scale).
     *
     * @return minor units of the quote asset, or -1 if that is not an integer or the asset is unknown.
     */
    BigInteger quoteAmount(final InstrumentState instrument, final long price, final long quantity)
    {
        final int quoteScale = assetScale(instrument.quoteAssetId);
        return quoteScale < 0 ? BigInteger.ONE.negate() : scaled(
            BigInteger.valueOf(price).multiply(BigInteger.valueOf(quantity)),
            quoteScale - instrument.priceScale - instrument.quantityScale);
    }

    /**
     * Computes quantity × 10^(base scale − quantity scale).
     *
     * @return minor units of the base asset, or -1 if that is not an integer or the asset is unknown.
     */
    BigInteger baseAmount(final InstrumentState instrument, final long quantity)
    {
        final int baseScale = assetScale(instrument.baseAssetId);
        return baseScale < 0 ? BigInteger.ONE.negate() :
            scaled(BigInteger.valueOf(quantity), baseScale - instrument.quantityScale);
    }

    private static BigInteger scaled(final BigInteger value, final int exponent)
    {
        if (exponent >= 0)
        {
            return value.multiply(BigInteger.TEN.pow(exponent));
        }
        final BigInteger[] quotient = value.divideAndRemainder(BigInteger.TEN.pow(-exponent));
        return 0 == quotient[1].signum() ? quotient[0] : BigInteger.ONE.negate();
    }

    /** Returns the asset's number of decimals, or -1 if it is unknown. */
    int assetScale(final long assetId)
    {
        return assetScales.getOrDefault((int)assetId, -1);
    }

    String assetCode(final long assetId)
    {
        return assetCodes.get((int)assetId);
    }

    Check changes()
    {
        changes.note(accounts.size() + " accounts, " + instruments.size() + " instruments");
        return changes;
    }
}
