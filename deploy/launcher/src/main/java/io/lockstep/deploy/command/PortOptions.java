package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.Ports;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Picocli mixin for the options that choose listening ports, all on 127.0.0.1. */
public final class PortOptions
{
    static final class Choice
    {
        @Option(names = "--ports-from", paramLabel = "N",
            description = "Use the " + PortLayout.SPAN + " consecutive ports that start at N.")
        private Integer from;

        @Option(names = "--free-ports",
            description = "Pick free ports. An existing instance keeps its ports unless one is taken.")
        private boolean free;
    }

    @ArgGroup(exclusive = true)
    private Choice choice;

    @Option(names = "--gateway-port", paramLabel = "N", description = "The gateway's HTTP port. Default: 3001")
    private Integer gateway;

    @Option(names = "--bridge-port", paramLabel = "N", description = "The settlement bridge's HTTP port. Default: 3011")
    private Integer bridge;

    @Option(names = "--kafka-port", paramLabel = "N",
        description = "Kafka's client port; its controller uses N+1. Default: 9093")
    private Integer kafka;

    @Option(names = "--cql-port", paramLabel = "N", description = "Cassandra's client port. Default: 9042")
    private Integer cql;

    @Option(names = "--cql-storage-port", paramLabel = "N", description = "Cassandra's internode port. Default: 7000")
    private Integer cqlStorage;

    @Option(names = "--node-ports", paramLabel = "N",
        description = "Base port of node 0; the others follow 100 apart. Default: 20000")
    private Integer nodes;

    /**
     * Whether an option names a specific port. {@code --free-ports} does not count, because the instance keeps its
     * current ports if they are free.
     */
    public boolean given()
    {
        final boolean first = null != choice && null != choice.from;
        return first || null != gateway || null != bridge || null != kafka || null != cql || null != cqlStorage ||
            null != nodes;
    }

    public boolean free()
    {
        return null != choice && choice.free;
    }

    /** @param usual supplies the ports that no option overrides. */
    public PortLayout layout(final PortLayout usual)
    {
        final PortLayout base = base(usual);
        final PortLayout layout = new PortLayout(
            or(gateway, base.gateway()),
            or(bridge, base.bridge()),
            or(kafka, base.kafka()),
            null == kafka ? base.kafkaController() : kafka + 1,
            or(cql, base.cql()),
            or(cqlStorage, base.cqlStorage()),
            base.nodes());
        return null == nodes ? layout : layout.withNodesFrom(nodes);
    }

    /** The ports that the options name, or free ones if they name none. */
    public PortLayout givenOrFree()
    {
        return given() ? layout(PortLayout.defaults()) : Ports.pickFree();
    }

    private PortLayout base(final PortLayout usual)
    {
        if (free())
        {
            return Ports.pickFree();
        }
        return null != choice && null != choice.from ? PortLayout.from(choice.from) : usual;
    }

    private static int or(final Integer given, final int otherwise)
    {
        return null == given ? otherwise : given;
    }
}
