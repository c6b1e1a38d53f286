package io.lockstep.deploy.hosts;

import io.lockstep.tools.roles.NodeEndpoints;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.StoreEndpoints;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Places the processes of one host of a cluster, with the package's files and the standard ports. */
record HostPlacement(ClusterDescription cluster, String host) implements Placement
{
    @Override
    public NodeEndpoints nodes()
    {
        return NodeEndpoints.of(cluster.hosts(Role.NODE).stream().map(cluster::clusterAddress).toList());
    }

    @Override
    public StoreEndpoints stores()
    {
        return new StoreEndpoints(
            cluster.get(ClusterDescription.KAFKA), cluster.get(ClusterDescription.CQL),
            cluster.overrides(Role.BRIDGE).getOrDefault("cql.datacenter", StoreEndpoints.DEFAULT_DATACENTER),
            cluster.get(ClusterDescription.REPLICATION));
    }

    @Override
    public String clusterHost(final ProcessRole role, final int index)
    {
        return cluster.clusterAddress(host);
    }

    @Override
    public String feedHost(final int index)
    {
        return cluster.clusterAddress(host);
    }

    @Override
    public String otherStatusPages()
    {
        return statusPages(Role.BRIDGE, Role.STANDBY);
    }

    @Override
    public String feedStatusPages()
    {
        return statusPages(Role.FEED);
    }

    @Override
    public Integer fixPort(final int index)
    {
        return cluster.hasFix() ? FIX_PORT : null;
    }

    private String statusPages(final Role... roles)
    {
        final String pages = Stream.of(roles)
            .flatMap((role) ->
                cluster.hosts(role).stream().map((it) -> cluster.clusterAddress(it) + ":" + role.httpPort))
            .collect(Collectors.joining(","));
        return pages.isEmpty() ? null : pages;
    }
}
