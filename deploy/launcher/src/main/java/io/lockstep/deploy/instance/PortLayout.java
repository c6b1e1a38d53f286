package io.lockstep.deploy.instance;

import io.lockstep.tools.roles.NodeEndpoints;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.ProcessRole;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;

/**
 * All ports of an instance, on 127.0.0.1 unless the nodes have a subnet. A node's ports are offsets from its base port,
 * such as {@link #ARCHIVE_OFFSET}. Immutable.
 *
 * @param gateway the gateway's HTTP port.
 * @param bridge the settlement bridge's HTTP port.
 * @param kafka Kafka's client port.
 * @param kafkaController Kafka's KRaft controller port.
 * @param cql Cassandra's client port.
 * @param cqlStorage Cassandra's internode port.
 * @param nodes base port of each node, by node id.
 * @param subnet address prefix such as {@code 10.0.0.} if each node has its own address; empty for 127.0.0.1.
 */
public record PortLayout(
    int gateway, int bridge, int kafka, int kafkaController, int cql, int cqlStorage, List<Integer> nodes,
    String subnet)
{
    /** Offset of the archive control port from a node's base port. */
    public static final int ARCHIVE_OFFSET = NodeEndpoints.ARCHIVE_OFFSET;
    /** Offset of the cluster ingress port from a node's base port. */
    public static final int INGRESS_OFFSET = NodeEndpoints.INGRESS_OFFSET;
    /** Offset of the HTTP port from a node's base port. */
    public static final int HTTP_OFFSET = NodeEndpoints.HTTP_OFFSET;
    /** Number of consecutive ports that {@link #from(int)} reserves. */
    public static final int SPAN = 40;
    /** The ports of the further gateways lie between the market's and the nodes'. */
    public static final int MAX_GATEWAYS = 4;
    /** Number of FIX ports of all gateways. They follow the {@link #SPAN}, and are bound only if FIX is on. */
    public static final int FIX_SPAN = 3 * MAX_GATEWAYS;

    private static final int MARKET_OFFSET = 6;
    private static final int NODE_COUNT = 3;
    private static final int DEFAULT_NODE_DISTANCE = 100;
    private static final String SUBNET = "subnet";
    private static final String LOOPBACK = "127.0.0.1";
    /** Last octet of the clients' address in the nodes' subnet. */
    private static final int CLIENT_ADDRESS = 254;

    /** A layout with all processes on 127.0.0.1. */
    public PortLayout(
        final int gateway, final int bridge, final int kafka, final int kafkaController, final int cql,
        final int cqlStorage, final List<Integer> nodes)
    {
        this(gateway, bridge, kafka, kafkaController, cql, cqlStorage, nodes, "");
    }

    public static PortLayout defaults()
    {
        return new PortLayout(ProcessRole.GATEWAY.httpPort, ProcessRole.BRIDGE.httpPort, 9093, 9094, 9042, 7000,
            nodesFrom(ProcessRole.NODE.basePort, DEFAULT_NODE_DISTANCE));
    }

    /** A layout within the {@link #SPAN} ports that start at {@code first}. */
    public static PortLayout from(final int first)
    {
        return new PortLayout(first, first + 1, first + 2, first + 3, first + 4, first + 5, nodesFrom(first + 10, 10));
    }

    /** The base ports of all nodes, starting with {@code first} for node 0. */
    public static List<Integer> nodesFrom(final int first, final int distance)
    {
        return IntStream.range(0, NODE_COUNT).mapToObj((node) -> first + node * distance).toList();
    }

    /** A copy in which the nodes' base ports start at {@code first} and are 100 apart. */
    public PortLayout withNodesFrom(final int first)
    {
        return new PortLayout(gateway, bridge, kafka, kafkaController, cql, cqlStorage,
            nodesFrom(first, DEFAULT_NODE_DISTANCE), subnet);
    }

    /**
     * A copy that gives each node its own address: last octet 1 for node 0, and so on.
     *
     * @param addresses prefix without the last octet, such as {@code 10.0.0.}
     */
    public PortLayout inSubnet(final String addresses)
    {
        return new PortLayout(gateway, bridge, kafka, kafkaController, cql, cqlStorage, nodes, addresses);
    }

    public String nodeHost(final int node)
    {
        return subnet.isEmpty() ? LOOPBACK : subnet + (node + 1);
    }

    /** The address at which the nodes reach their clients. */
    public String clientHost()
    {
        return subnet.isEmpty() ? LOOPBACK : subnet + CLIENT_ADDRESS;
    }

    /** The market simulator's HTTP port, derived from the gateway's. */
    public int market()
    {
        return gateway + MARKET_OFFSET;
    }

    /** The HTTP port of a gateway, counted from 1. The others are derived from the first's. */
    public int gateway(final int number)
    {
        return 1 == number ? gateway : market() + number - 1;
    }

    /**
     * The first FIX port of a gateway, counted from 1. If the gateway has the default HTTP port, the ports start at
     * Binance's FIX port.
     */
    public int fixOrderEntry(final int number)
    {
        return (defaults().gateway == gateway ? Placement.FIX_PORT : gateway + SPAN) + 3 * (number - 1);
    }

    public int fixDropCopy(final int number)
    {
        return fixOrderEntry(number) + 1;
    }

    public int fixMarketData(final int number)
    {
        return fixOrderEntry(number) + 2;
    }

    public List<Integer> fix(final int number)
    {
        return List.of(fixOrderEntry(number), fixDropCopy(number), fixMarketData(number));
    }

    /** The standby's base port. It uses the three ports after those of the last node. */
    public int standby()
    {
        return nodeHttp(nodes.size() - 1);
    }

    public int standbyHttp()
    {
        return standby() + 2;
    }

    /** The base port of feed 0 or 1, which uses the two ports after those of the node with that id. */
    public int feed(final int index)
    {
        return nodeHttp(index) + 1;
    }

    public int feedHttp(final int index)
    {
        return feed(index) + 1;
    }

    public int nodeHttp(final int node)
    {
        return nodes.get(node) + HTTP_OFFSET;
    }

    public NodeEndpoints nodeEndpoints()
    {
        return NodeEndpoints.of(IntStream.range(0, nodes.size()).mapToObj(this::nodeHost).toList(), nodes);
    }

    /** All ingress endpoints as {@code id=host:port}. */
    public String clusterIngress()
    {
        return nodeEndpoints().ingress();
    }

    /** All archive control endpoints as {@code host:port}, in id order. */
    public String clusterArchives()
    {
        return nodeEndpoints().archives();
    }

    /** All ports, by process name. */
    public Map<String, List<Integer>> byProcess()
    {
        final Map<String, List<Integer>> ports = new LinkedHashMap<>();
        ports.put(Instance.CASSANDRA, List.of(cql, cqlStorage));
        ports.put(Instance.KAFKA, List.of(kafka, kafkaController));
        for (int i = 0; i < nodes.size(); i++)
        {
            final int base = nodes.get(i);
            ports.put(Instance.node(i), IntStream.rangeClosed(base, base + HTTP_OFFSET).boxed().toList());
        }
        ports.put(Instance.BRIDGE, List.of(bridge));
        ports.put(Instance.GATEWAY, List.of(gateway));
        ports.put(Instance.MARKET, List.of(market()));
        ports.put(Instance.STANDBY, List.of(standby() + 1, standbyHttp(), standby() + 3));
        for (int i = 0; i < Instance.FEEDS.size(); i++)
        {
            ports.put(Instance.FEEDS.get(i), List.of(feed(i), feedHttp(i)));
        }
        return ports;
    }

    void writeTo(final Properties properties)
    {
        properties.setProperty("port.gateway", Integer.toString(gateway));
        properties.setProperty("port.bridge", Integer.toString(bridge));
        properties.setProperty("port.kafka", Integer.toString(kafka));
        properties.setProperty("port.kafka.controller", Integer.toString(kafkaController));
        properties.setProperty("port.cql", Integer.toString(cql));
        properties.setProperty("port.cql.storage", Integer.toString(cqlStorage));
        for (int i = 0; i < nodes.size(); i++)
        {
            properties.setProperty("port.node." + i, Integer.toString(nodes.get(i)));
        }
        if (!subnet.isEmpty())
        {
            properties.setProperty(SUBNET, subnet);
        }
    }

    static PortLayout readFrom(final Properties properties)
    {
        final List<Integer> nodes = new ArrayList<>();
        for (int i = 0; i < NODE_COUNT; i++)
        {
            nodes.add(read(properties, "port.node." + i));
        }
        return new PortLayout(
            read(properties, "port.gateway"), read(properties, "port.bridge"),
            read(properties, "port.kafka"), read(properties, "port.kafka.controller"),
            read(properties, "port.cql"), read(properties, "port.cql.storage"), List.copyOf(nodes),
            properties.getProperty(SUBNET, ""));
    }

    private static int read(final Properties properties, final String key)
    {
        return Integer.parseInt(properties.getProperty(key, "missing"));
    }
}
