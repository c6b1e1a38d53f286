package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.InstrumentStatus;

import java.util.List;
import java.util.regex.Pattern;

/** Parameter parsing and response fields that the admin routes share. Stateless. */
public final class AdminParams
{
    /** The maximum number of decimals of assets, prices and quantities. */
    static final int MAX_SCALE = 18;

    private static final int PPM_PER_BPS = 100;
    private static final int MAX_FEE_PPM = 500_000;
    private static final List<InstrumentStatus> INSTRUMENT_STATUSES =
        List.of(InstrumentStatus.values()).subList(0, InstrumentStatus.NON_REPRESENTABLE.ordinal());
    private static final List<AccountStatus> ACCOUNT_STATUSES =
        List.of(AccountStatus.values()).subList(0, AccountStatus.NON_REPRESENTABLE.ordinal());
    private static final Pattern CODE = Pattern.compile("^[A-Z0-9_]{1,16}$");
    private static final Pattern INTEGER = Pattern.compile("^-?[0-9]{1,18}$");

    private AdminParams()
    {
    }

    /** The code of an asset or the symbol of an instrument. */
    static String mandatoryCode(final Params params, final String name)
    {
        final String code = params.mandatory(name);
        if (!CODE.matcher(code).matches())
        {
            throw ApiErrors.illegal(name, CODE.pattern());
        }
        return code;
    }

    /** In parts per million; negative for a rebate. */
    static int makerFeePpm(final Params params)
    {
        return feePpm(params, "makerFee", -MAX_FEE_PPM);
    }

    /** The taker fee in parts per million. It must cover the maker's rebate. */
    static int takerFeePpm(final Params params, final int makerFeePpm)
    {
        return feePpm(params, "takerFee", Math.max(0, -makerFeePpm));
    }

    /** Reads a fee that was sent in parts per million or in basis points. */
    private static int feePpm(final Params params, final String name, final int minPpm)
    {
        final String ppm = params.optional(name + "Ppm");
        final String bps = params.optional(name + "Bps");
        if (null != ppm && null != bps)
        {
            throw ApiErrors.notRequired(name + "Bps", "send " + name + "Ppm or " + name + "Bps");
        }
        if (null == ppm && null == bps)
        {
            throw ApiErrors.mandatory(name + "Ppm");
        }
        final String sentName = name + (null != ppm ? "Ppm" : "Bps");
        final String text = null != ppm ? ppm : bps;
        if (!INTEGER.matcher(text).matches())
        {
            throw ApiErrors.illegal(sentName, INTEGER.pattern());
        }
        final int unitPpm = null != ppm ? 1 : PPM_PER_BPS;
        // The minimum is rounded up to the unit that the client used.
        final long min = -Math.floorDiv(-minPpm, unitPpm);
        final long value = Long.parseLong(text);
        if (value < min || value > MAX_FEE_PPM / unitPpm)
        {
            throw ApiErrors.invalid(
                sentName, "must be " + min + " to " + MAX_FEE_PPM / unitPpm + ", not " + text);
        }
        return (int)value * unitPpm;
    }

    static InstrumentStatus optionalStatus(final Params params)
    {
        return params.has("instrumentStatus") ? mandatoryStatus(params) : InstrumentStatus.TRADING;
    }

    static InstrumentStatus mandatoryStatus(final Params params)
    {
        params.mandatory("instrumentStatus");
        return params.optionalChoice("instrumentStatus", INSTRUMENT_STATUSES, null, () -> ApiErrors.invalid(
            "instrumentStatus", "must be PRE_OPEN, TRADING, HALT, CANCEL_ONLY, POST_ONLY or DELISTED"));
    }

    /** Null if the parameter is absent. */
    public static AccountStatus optionalAccountStatus(final Params params)
    {
        return params.optionalChoice("accountStatus", ACCOUNT_STATUSES, null,
            () -> ApiErrors.invalid("accountStatus", "must be ACTIVE, CANCEL_ONLY or SUSPENDED"));
    }

    static JsonWriter applied(final Outcome outcome)
    {
        return new JsonWriter().beginObject()
            .field("success", true)
            .field("duplicate", outcome.isDuplicate())
            .field("eventSeq", outcome.eventSeq());
    }
}
