package io.lockstep.deploy.hosts;

import io.lockstep.tools.roles.ProcessRole;

/** A {@link ProcessRole} as a service of the Debian package, whose paths and units only the launcher knows. */
public enum Role
{
    NODE(ProcessRole.NODE, "cluster-node", "io.lockstep.node.NodeConfiguration", "data.dir"),
    GATEWAY(ProcessRole.GATEWAY, "client-gateway/gateway", "io.lockstep.gateway.GatewayConfiguration", "api.keys.file"),
    BRIDGE(ProcessRole.BRIDGE, "settlement-bridge", "io.lockstep.settlement.sink.SettlementConfiguration",
        "journal.dir"),
    FEED(ProcessRole.FEED, "client-gateway/gateway", "io.lockstep.gateway.feed.FeedConfiguration", "data.dir"),
    STANDBY(ProcessRole.STANDBY, "cluster-node", "io.lockstep.node.standby.StandbyConfiguration", "data.dir");

    final ProcessRole process;
    final String module;
    final String configurationClass;
    /** The port of {@code /readyz} and {@code /status}. */
    final int httpPort;
    /** The setting that names what the process keeps on disk. */
    final String dataKey;

    Role(final ProcessRole process, final String module, final String configurationClass, final String dataKey)
    {
        this.process = process;
        this.module = module;
        this.configurationClass = configurationClass;
        this.httpPort = process.httpPort;
        this.dataKey = dataKey;
    }

    public String word()
    {
        return process.word();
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
