package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;

import java.util.List;

/**
 * A process of the installed topology.
 *
 * @param name as in {@link Instance}.
 * @param role selects the systemd unit and the configuration file.
 * @param statusPort as in the manual.
 */
record InstalledProcess(String name, String host, String role, int statusPort)
{
    /** Every role has a host of its own. The second gateway and the second feed share one, as small sites do. */
    static final List<InstalledProcess> ALL = List.of(
        new InstalledProcess("node0", "node0", Instance.NODE, 20006),
        new InstalledProcess("node1", "node1", Instance.NODE, 20006),
        new InstalledProcess("node2", "node2", Instance.NODE, 20006),
        new InstalledProcess(Instance.BRIDGE, "bridge", Instance.BRIDGE, 3011),
        new InstalledProcess(Instance.gateway(1), "gateway", Instance.GATEWAY, 3001),
        new InstalledProcess(Instance.gateway(2), "edge", Instance.GATEWAY, 3001),
        new InstalledProcess(Instance.FEEDS.get(0), "feed", Instance.FEED, 20008),
        new InstalledProcess(Instance.FEEDS.get(1), "edge", Instance.FEED, 20008),
        new InstalledProcess(Instance.STANDBY, "standby", Instance.STANDBY, 20306));
    static final List<String> HOSTS = ALL.stream().map(InstalledProcess::host).distinct().toList();

    static InstalledProcess named(final String name)
    {
        return ALL.stream().filter((process) -> process.name.equals(name)).findFirst().orElseThrow();
    }

    static List<InstalledProcess> withRole(final String role)
    {
        return ALL.stream().filter((process) -> process.role.equals(role)).toList();
    }

    String unit()
    {
        return "lockstep-" + role;
    }
}
