package io.lockstep.tools.roles;

import java.util.Locale;

/** A kind of server process, and the port that it has on a host of its own. */
public enum ProcessRole
{
    NODE(20_000, 20_006),
    GATEWAY(3_001, 3_001),
    BRIDGE(3_011, 3_011),
    FEED(20_007, 20_008),
    STANDBY(20_300, 20_306);

    /** A role's other ports are offsets from this one. */
    public final int basePort;
    /** The port of {@code /readyz} and {@code /status}. */
    public final int httpPort;

    ProcessRole(final int basePort, final int httpPort)
    {
        this.basePort = basePort;
        this.httpPort = httpPort;
    }

    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
