package io.lockstep.deploy.hosts;

import io.lockstep.tools.roles.ProcessRole;

import java.util.Locale;

/** A kind of process that a host runs as a service of the Debian package. */
public enum Role
{
    NODE("cluster-node", "io.lockstep.node.NodeConfiguration", "data.dir"),
    GATEWAY("client-gateway/gateway", "io.lockstep.gateway.GatewayConfiguration", "api.keys.file"),
    BRIDGE("settlement-bridge", "io.lockstep.settlement.sink.SettlementConfiguration", "journal.dir"),
    FEED("client-gateway/gateway", "io.lockstep.gateway.feed.FeedConfiguration", "data.dir"),
    STANDBY("cluster-node", "io.lockstep.node.standby.StandbyConfiguration", "data.dir");

    final String module;
    final String configurationClass;
    /** The port of {@code /readyz} and {@code /status}. */
    final int httpPort;
    /** The setting that names what the process keeps on disk. */
    final String dataKey;

    Role(final String module, final String configurationClass, final String dataKey)
    {
        this.module = module;
        this.configurationClass = configurationClass;
        this.httpPort = ProcessRole.valueOf(name()).httpPort;
        this.dataKey = dataKey;
    }

    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }

    public String unit()
    {
        return "lockstep-" + word() + ".service";
    }

    String settingsFile()
    {
        return HostFiles.ETC + word() + ".properties";
    }
}
