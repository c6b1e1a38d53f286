package io.lockstep.sbe;

import java.util.Arrays;

/**
 * The exchange-wide limits of SetLimit. The admin routes, the audit trail and the corrections are derived from these
 * constants.
 */
public enum LimitKind
{
    /** With its defaults, a healthy bridge in the compact layout acknowledges an event after about a minute. */
    SETTLEMENT_LAG(1, "lag-limit", "maxLagSeconds", "LagLimitChanged", 120, 86_400, true),
    TRANSFER_CAPACITY(2, "transfer-capacity", "maxTransfers", "TransferCapacityChanged", 1_000, 64_000_000, false);

    /** Lifts a limit that is optional. */
    public static final long NONE = 0;

    private final int value;
    private final String route;
    private final String field;
    private final String auditEvent;
    private final long min;
    private final long max;
    private final boolean isOptional;

    LimitKind(
        final int value,
        final String route,
        final String field,
        final String auditEvent,
        final long min,
        final long max,
        final boolean isOptional)
    {
        this.value = value;
        this.route = route;
        this.field = field;
        this.auditEvent = auditEvent;
        this.min = min;
        this.max = max;
        this.isOptional = isOptional;
    }

    /** Returns null for a code that this release does not know. */
    public static LimitKind find(final int limitCode)
    {
        return Arrays.stream(values()).filter((kind) -> limitCode == kind.value).findFirst().orElse(null);
    }

    /** The {@code limitCode} on the wire. */
    public int value()
    {
        return value;
    }

    /** The last segment of the admin route's path. */
    public String route()
    {
        return route;
    }

    /** The name of the value in JSON and in error messages. It has the unit. */
    public String field()
    {
        return field;
    }

    public String auditEvent()
    {
        return auditEvent;
    }

    public long min()
    {
        return min;
    }

    public long max()
    {
        return max;
    }

    public boolean isValid(final long limitValue)
    {
        return isOptional && NONE == limitValue || limitValue >= min && limitValue <= max;
    }

    /** The valid values, for error messages. */
    public String range()
    {
        return min + " to " + max + (isOptional ? ", or 0 for no limit" : "");
    }
}
