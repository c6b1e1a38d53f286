package io.lockstep.deploy.hosts;

import java.util.Locale;

/** A kind of process that a host runs as a service of the Debian package. */
public enum Role
{
    NODE("cluster-node", "io.lockstep.node.NodeConfiguration", 20_006, "data.dir"),
    GATEWAY("client-gateway/gateway", "io.lockstep.gateway.GatewayConfiguration", 3_001, "api.keys.file"),
    BRIDGE("settlement-bridge", "io.lockstep.settlement.sink.SettlementConfiguration", 3_011, "journal.dir"),
    FEED("client-gateway/gateway", "io.lockstep.gateway.feed.FeedConfiguration", 20_008, "data.dir"),
    STANDBY("cluster-node", "io.lockstep.node.standby.StandbyConfiguration", 20_306, "data.dir");

    final String module;
    final String configurationClass;
    /** The port of {@code /readyz} and {@code /status}. */
    final int httpPort;
    /** The setting that names what the process keeps on disk. */
    final String dataKey;

    Role(final String module, final String configurationClass, final int httpPort, final String dataKey)
    {
        this.module = module;
        this.configurationClass = configurationClass;
        this.httpPort = httpPort;
        this.dataKey = dataKey;
    }

    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }

    String unit()
    {
        return "lockstep-" + word() + ".service";
    }

    String settingsFile()
    {
        return HostFiles.ETC + word() + ".properties";
    }
}
