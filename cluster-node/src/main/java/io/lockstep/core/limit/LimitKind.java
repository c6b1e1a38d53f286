package io.lockstep.core.limit;

import io.lockstep.core.types.ExchangeLimits;

/**
 * The exchange-wide limits that an operator sets. A new constant here is included in the snapshot and the state hash
 * without further code.
 */
public enum LimitKind
{
    /** In seconds. */
    SETTLEMENT_LAG(1, 9, 120, 86_400, LimitKind.NONE),
    TRANSFER_CAPACITY(2, 9, 1_000, 64_000_000, ExchangeLimits.MAX_TRANSFERS);

    public static final long NONE = 0;
    static final LimitKind[] ALL = values();

    private final int code;
    private final int featureLevel;
    private final long min;
    private final long max;
    private final long defaultValue;

    LimitKind(final int code, final int featureLevel, final long min, final long max, final long defaultValue)
    {
        this.code = code;
        this.featureLevel = featureLevel;
        this.min = min;
        this.max = max;
        this.defaultValue = defaultValue;
    }

    /** Returns null for a code that this release does not know. */
    public static LimitKind find(final int code)
    {
        for (final LimitKind kind : ALL)
        {
            if (code == kind.code)
            {
                return kind;
            }
        }
        return null;
    }

    public int code()
    {
        return code;
    }

    public long defaultValue()
    {
        return defaultValue;
    }

    /** Below its level a limit counts as unknown, as it does for the nodes of an earlier release. */
    public boolean isKnownAt(final int level)
    {
        return level >= featureLevel;
    }

    /** Whether a value is in range. NONE, which lifts the limit, is valid only for a limit that is off by default. */
    public boolean isValid(final long value)
    {
        return value >= min && value <= max || NONE == value && NONE == defaultValue;
    }
}
