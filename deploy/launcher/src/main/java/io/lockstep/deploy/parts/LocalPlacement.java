package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.EventArchiveLink;
import io.lockstep.deploy.instance.FixCertificates;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.tools.roles.NodeEndpoints;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.StoreEndpoints;

import java.util.Objects;

/** Places all processes on loopback, with their files in the instance's directory. */
record LocalPlacement(Instance instance, InstanceSettings settings) implements Placement
{
    static final String LOOPBACK = "127.0.0.1";

    static String name(final ProcessRole role, final int index)
    {
        return switch (role)
        {
            case NODE -> Instance.node(index);
            case GATEWAY -> Instance.gateway(index + 1);
            case FEED -> Instance.FEEDS.get(index);
            default -> role.word();
        };
    }

    private PortLayout ports()
    {
        return settings.ports();
    }

    @Override
    public NodeEndpoints nodes()
    {
        return ports().nodeEndpoints();
    }

    @Override
    public StoreEndpoints stores()
    {
        final String host = settings.storeHost(1);
        return new StoreEndpoints(
            host + ':' + ports().kafka(), host + ':' + ports().cql(), StoreEndpoints.DEFAULT_DATACENTER, "1");
    }

    @Override
    public String clusterHost(final ProcessRole role, final int index)
    {
        return ports().clientHost();
    }

    @Override
    public String feedStatusPages()
    {
        return instance.hasFeed() ?
            LOOPBACK + ':' + ports().feedHttp(0) + ',' + LOOPBACK + ':' + ports().feedHttp(1) : null;
    }

    @Override
    public String httpHost(final ProcessRole role, final int index)
    {
        return switch (role)
        {
            case NODE -> ports().nodeHost(index);
            // Many clients resolve localhost to ::1 first.
            case GATEWAY -> LOOPBACK + ",localhost";
            default -> LOOPBACK;
        };
    }

    @Override
    public String feedHost(final int index)
    {
        return LOOPBACK;
    }

    @Override
    public int basePort(final ProcessRole role, final int index)
    {
        return ProcessRole.FEED == role ? ports().feed(index) : ports().standby();
    }

    @Override
    public int httpPort(final ProcessRole role, final int index)
    {
        return switch (role)
        {
            case NODE -> ports().nodeHttp(index);
            case GATEWAY -> ports().gateway(index + 1);
            case BRIDGE -> ports().bridge();
            case FEED -> ports().feedHttp(index);
            case STANDBY -> ports().standbyHttp();
        };
    }

    @Override
    public Integer fixPort(final int index)
    {
        return instance.hasFix() ? ports().fixOrderEntry(index + 1) : null;
    }

    @Override
    public String fixCertificateFile()
    {
        return FixCertificates.prepare(instance).toString();
    }

    @Override
    public String fixKeyFile()
    {
        return fixCertificateFile();
    }

    @Override
    public String aeronDir(final ProcessRole role, final int index)
    {
        return instance.aeronDir(name(role, index)).toString();
    }

    @Override
    public String dataDir(final ProcessRole role, final int index)
    {
        return instance.data(ProcessRole.BRIDGE == role ? "journal" : name(role, index)).toString();
    }

    @Override
    public String modelFile(final int index)
    {
        return instance.modelFile(name(ProcessRole.GATEWAY, index)).toString();
    }

    @Override
    public String eventArchiveDir()
    {
        return Objects.toString(new EventArchiveLink(instance).folder(), null);
    }

    @Override
    public String principalsFile()
    {
        return instance.principalsFile().toString();
    }

    @Override
    public String keyFile(final String principal)
    {
        return instance.clusterKeyFile(principal).toString();
    }

    @Override
    public String operationsKeyFile()
    {
        return Credentials.operationsKeyFile(instance).toString();
    }

    @Override
    public String apiKeysFile()
    {
        return instance.apiKeysFile().toString();
    }
}
