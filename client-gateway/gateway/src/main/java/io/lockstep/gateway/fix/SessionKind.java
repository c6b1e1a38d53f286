package io.lockstep.gateway.fix;

import io.lockstep.gateway.security.Permission;

import java.util.List;
import java.util.Locale;

/** What a session is for. Each kind has its own port. */
public enum SessionKind
{
    ORDER_ENTRY(List.of(Permission.TRADE, Permission.READ), -1186),
    DROP_COPY(List.of(Permission.READ), -1183),
    MARKET_DATA(List.of(), -1187);

    private final List<Permission> permissions;
    private final int wrongTypeCode;

    SessionKind(final List<Permission> permissions, final int wrongTypeCode)
    {
        this.permissions = permissions;
        this.wrongTypeCode = wrongTypeCode;
    }

    /** The kind in words, such as {@code drop copy}. */
    public String words()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The configuration key of its port. */
    public String portKey()
    {
        return "fix." + words().replace(' ', '.') + ".port";
    }

    /** What a key needs to log on. Order entry needs READ too, because it reports all orders of the account. */
    List<Permission> permissions()
    {
        return permissions;
    }

    /** Binance's error code for a message that belongs to another kind of session. */
    int wrongTypeCode()
    {
        return wrongTypeCode;
    }
}
