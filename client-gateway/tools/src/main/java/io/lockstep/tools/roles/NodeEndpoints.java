package io.lockstep.tools.roles;

import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The nodes' addresses in the order of their ids, as the settings have them. */
public record NodeEndpoints(String members, String ingress, String archives, String statusPages)
{
    public static final int ARCHIVE_OFFSET = 1;
    public static final int INGRESS_OFFSET = 2;
    public static final int HTTP_OFFSET = 6;

    /** One node on each host, at the standard ports. */
    public static NodeEndpoints of(final List<String> hosts)
    {
        return of(hosts, Collections.nCopies(hosts.size(), ProcessRole.NODE.basePort));
    }

    public static NodeEndpoints of(final List<String> hosts, final List<Integer> basePorts)
    {
        return new NodeEndpoints(
            join(hosts, (id) -> hosts.get(id) + ':' + basePorts.get(id)),
            join(hosts, (id) -> id + "=" + hosts.get(id) + ':' + (basePorts.get(id) + INGRESS_OFFSET)),
            join(hosts, (id) -> hosts.get(id) + ':' + (basePorts.get(id) + ARCHIVE_OFFSET)),
            join(hosts, (id) -> hosts.get(id) + ':' + (basePorts.get(id) + HTTP_OFFSET)));
    }

    private static String join(final List<String> hosts, final IntFunction<String> endpoint)
    {
        return IntStream.range(0, hosts.size()).mapToObj(endpoint).collect(Collectors.joining(","));
    }
}
