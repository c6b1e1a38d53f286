package io.lockstep.deploy.parts;

import io.lockstep.tools.roles.NodeEndpoints;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.StoreEndpoints;

import java.util.List;

/** Hosts that are named after their roles, as in the shipped files. */
class ExamplePlacement implements Placement
{
    /** Whether the event archive, the feeds and FIX are on. */
    final boolean hasOptions;

    ExamplePlacement(final boolean hasOptions)
    {
        this.hasOptions = hasOptions;
    }

    @Override
    public NodeEndpoints nodes()
    {
        return NodeEndpoints.of(List.of("node0", "node1", "node2"));
    }

    @Override
    public StoreEndpoints stores()
    {
        return new StoreEndpoints("kafka:9092", "scylla:9042", StoreEndpoints.DEFAULT_DATACENTER, replication());
    }

    String replication()
    {
        return "3";
    }

    @Override
    public String otherStatusPages()
    {
        return "bridge:" + ProcessRole.BRIDGE.httpPort;
    }

    @Override
    public String feedStatusPages()
    {
        return hasOptions ? "feed-a:%d,feed-b:%<d".formatted(ProcessRole.FEED.httpPort) : null;
    }

    @Override
    public Integer fixPort(final int index)
    {
        return hasOptions ? FIX_PORT : null;
    }

    @Override
    public String eventArchiveDir()
    {
        return hasOptions ? "/var/lib/lockstep-archive" : null;
    }

    /** The .deb, which is configured by hand. */
    static final class Debian extends ExamplePlacement
    {
        Debian(final boolean hasOptions)
        {
            super(hasOptions);
        }

        @Override
        public String clusterHost(final ProcessRole role, final int index)
        {
            return role.word();
        }

        @Override
        public String feedHost(final int index)
        {
            return ProcessRole.FEED.word();
        }

        /** No firewall guards it yet. */
        @Override
        public String httpHost(final ProcessRole role, final int index)
        {
            return ProcessRole.GATEWAY == role ? "127.0.0.1" : EVERY_INTERFACE;
        }

        @Override
        public String operationsKeyFile()
        {
            return hasOptions ? keyFile("cashier") : null;
        }
    }

    /** A container has one volume, and its keys are secrets. */
    static class Container extends ExamplePlacement
    {
        static final String SECRETS = "/run/secrets/";

        Container(final boolean hasOptions)
        {
            super(hasOptions);
        }

        @Override
        public String keyFile(final String principal)
        {
            return SECRETS + principal + "-key";
        }

        @Override
        public String modelFile(final int index)
        {
            return DATA + "gateway.model";
        }
    }

    static final class Compose extends Container
    {
        Compose(final boolean hasOptions)
        {
            super(hasOptions);
        }

        @Override
        String replication()
        {
            return "1";
        }

        @Override
        public String clusterHost(final ProcessRole role, final int index)
        {
            return LocalPlacement.name(role, index) + "-of-cluster";
        }

        @Override
        public String dataDir(final ProcessRole role, final int index)
        {
            return ProcessRole.NODE == role ? "/var/lib/lockstep" : super.dataDir(role, index);
        }

        @Override
        public String principalsFile()
        {
            return SECRETS + "principals";
        }

        /** The compose file chooses the key behind this secret. */
        @Override
        public String operationsKeyFile()
        {
            return keyFile("admin");
        }

        @Override
        public String fixCertificateFile()
        {
            return SECRETS + "fix-certificate";
        }

        @Override
        public String fixKeyFile()
        {
            return keyFile("fix");
        }
    }

    /** Its addresses are expressions of the chart. */
    static final class Helm extends Container
    {
        Helm(final boolean hasOptions)
        {
            super(hasOptions);
        }

        private static String endpoints(final ProcessRole role, final String count, final int port)
        {
            return "{{ include \"lockstep.endpoints\" (list . \"%s\" %s %d) }}".formatted(role.word(), count, port);
        }

        @Override
        public NodeEndpoints nodes()
        {
            final ProcessRole node = ProcessRole.NODE;
            return new NodeEndpoints(
                endpoints(node, "3", node.basePort), "{{ join \",\" $ingress }}",
                endpoints(node, "3", node.basePort + NodeEndpoints.ARCHIVE_OFFSET),
                endpoints(node, "3", node.httpPort));
        }

        @Override
        public String otherStatusPages()
        {
            return endpoints(ProcessRole.BRIDGE, ".Values.bridge.replicas", ProcessRole.BRIDGE.httpPort);
        }

        @Override
        public String feedStatusPages()
        {
            return hasOptions ? endpoints(ProcessRole.FEED, ".Values.feed.replicas", ProcessRole.FEED.httpPort) : null;
        }

        /** The operator sets the FIX ports as values. */
        @Override
        public Integer fixPort(final int index)
        {
            return null;
        }

        /** An owner-only copy of the secret. */
        @Override
        public String principalsFile()
        {
            return "/dev/shm/principals";
        }

        @Override
        public String operationsKeyFile()
        {
            return keyFile("cashier");
        }
    }
}
