package io.lockstep.node;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.lockstep.node.security.Principals;
import io.lockstep.node.tuning.AgentThreadTracker;
import io.lockstep.sbe.EventStream;
import org.agrona.SystemUtil;
import org.agrona.concurrent.EpochClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeContextsTest
{
    /** The log and the event stream. */
    private static final int LIVE_STREAMS = 2;
    private static final long DRIVER_AND_SESSION_BYTES = 128L << 20;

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

    @Test
    void shouldGiveEveryComponentTheClockOfTheDriver() throws IOException
    {
        final NodeContexts contexts = contexts();
        final EpochClock clock = contexts.mediaDriver().epochClock();

        assertSame(clock, contexts.archive().epochClock());
        assertSame(clock, contexts.consensusModule(() -> 0).epochClock());
        assertSame(clock, contexts.container(null).epochClock());
        assertSame(clock, contexts.clusterBackup(null).epochClock());
    }

    /** A process that writes to a full tmpfs dies of SIGBUS. */
    @Test
    void shouldFitAllReplaysIntoOneGibibyteOfSharedMemory() throws IOException
    {
        final NodeContexts contexts = contexts();
        final long logTermLength = SystemUtil.parseSize(
            "log",
            ChannelUri.parse(contexts.consensusModule(() -> 0).logChannel()).get(CommonContext.TERM_LENGTH_PARAM_NAME));
        final long streamBytes = LogBufferDescriptor.PARTITION_COUNT * Math.max(logTermLength, EventStream.TERM_LENGTH);
        final int streams = NodeContexts.maxReplays(1L << 30) + LIVE_STREAMS;

        assertTrue(streams * streamBytes + DRIVER_AND_SESSION_BYTES <= 1L << 30, streams + " streams");
        assertEquals(40, NodeContexts.maxReplays(3L << 30), "a larger tmpfs keeps the released limit");
    }

    /** A timeout in the archive or in either of its two clients would end the session, and so the node. */
    @Test
    void shouldExtendEveryTimeoutOfTheLocalArchive() throws IOException
    {
        final long aeronsOwnNs = AeronArchive.Configuration.MESSAGE_TIMEOUT_DEFAULT_NS;
        final NodeContexts contexts = contexts();
        assertTrue(contexts.archive().connectTimeoutNs() > Archive.Configuration.CONNECT_TIMEOUT_DEFAULT_NS);
        assertTrue(contexts.consensusModule(() -> 0).archiveContext().messageTimeoutNs() > aeronsOwnNs);
        assertTrue(contexts.container(null).archiveContext().messageTimeoutNs() > aeronsOwnNs);
    }
}
