package io.lockstep.tools.roles;

/**
 * Where the processes of an exchange run: their addresses and files. The defaults are those of a host with the Debian
 * package. A null leaves the setting out. An index counts the processes of one role from 0.
 */
public interface Placement
{
    String EVERY_INTERFACE = "0.0.0.0";
    String ETC = "/etc/lockstep/";
    String DATA = "/var/lib/lockstep/";
    int FIX_PORT = 9_000;

    NodeEndpoints nodes();

    default StoreEndpoints stores()
    {
        return null;
    }

    /** The address at which the nodes and the feed's subscribers reach a process. */
    default String clusterHost(final ProcessRole role, final int index)
    {
        return null;
    }

    /** The status pages that the operations page polls beside the nodes'. */
    default String otherStatusPages()
    {
        return null;
    }

    default String feedStatusPages()
    {
        return null;
    }

    /**
     * Listens on all interfaces by default, because on a dedicated host the firewall decides who reaches a TCP port.
     */
    default String httpHost(final ProcessRole role, final int index)
    {
        return EVERY_INTERFACE;
    }

    default String feedHost(final int index)
    {
        return EVERY_INTERFACE;
    }

    default int basePort(final ProcessRole role, final int index)
    {
        return role.basePort;
    }

    default int httpPort(final ProcessRole role, final int index)
    {
        return role.httpPort;
    }

    /** The first of a gateway's three FIX ports. */
    default Integer fixPort(final int index)
    {
        return null;
    }

    default String fixCertificateFile()
    {
        return ETC + "fix-certificate.pem";
    }

    default String fixKeyFile()
    {
        return ETC + "fix-key.pem";
    }

    default String aeronDir(final ProcessRole role, final int index)
    {
        return "/dev/shm/lockstep-" + role.word();
    }

    /** The directory of a node, a feed or a standby, or a bridge's journal. */
    default String dataDir(final ProcessRole role, final int index)
    {
        return DATA + (ProcessRole.BRIDGE == role ? "journal" : role.word());
    }

    default String modelFile(final int index)
    {
        return null;
    }

    default String eventArchiveDir()
    {
        return null;
    }

    default String principalsFile()
    {
        return ETC + "principals.properties";
    }

    default String keyFile(final String principal)
    {
        return ETC + principal + ".key";
    }

    /** The key with which the bridge applies the records of {@code balance.operations}. */
    default String operationsKeyFile()
    {
        return null;
    }

    /** The gateway edits it, so it is not in /etc. */
    default String apiKeysFile()
    {
        return DATA + "api-keys.properties";
    }
}
