package io.lockstep.node;

import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.lockstep.node.security.Principals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeContextsTest
{
    @TempDir
    private Path dir;

    private NodeContexts contexts() throws IOException
    {
        final Path principals = dir.resolve("principals");
        Files.writeString(principals, "principal.node.roles=NODE\nprincipal.node.secret=" +
            Base64.getEncoder().encodeToString(new byte[32]) + "\n");
        Files.setPosixFilePermissions(principals, PosixFilePermissions.fromString("rw-------"));
        final Properties properties = new Properties();
        properties.setProperty("node.id", "0");
        properties.setProperty("cluster.members", "127.0.0.1:20000");
        properties.setProperty("data.dir", dir.toString());
        properties.setProperty("principals.file", principals.toString());
        return new NodeContexts(NodeConfiguration.of(properties), Principals.read(principals), new AgentThreadTracker(),
            (error) -> {}, () -> {});
    }

    /** Each of the three can end the session, and the node with it: the archive, and its two clients in the node. */
    @Test
    void shouldHavePatienceWithItsOwnArchiveOnEverySide() throws IOException
    {
        final long aeronsOwnNs = AeronArchive.Configuration.MESSAGE_TIMEOUT_DEFAULT_NS;
        final NodeContexts contexts = contexts();
        assertTrue(contexts.archive().connectTimeoutNs() > Archive.Configuration.CONNECT_TIMEOUT_DEFAULT_NS);
        assertTrue(contexts.consensusModule().archiveContext().messageTimeoutNs() > aeronsOwnNs);
        assertTrue(contexts.container(null).archiveContext().messageTimeoutNs() > aeronsOwnNs);
    }
}
