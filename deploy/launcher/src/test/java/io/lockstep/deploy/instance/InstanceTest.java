package io.lockstep.deploy.instance;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class InstanceTest
{
    /** A second name of the old file shows whether a concurrent reader could have found it empty. */
    @Test
    void shouldNeverTruncateASettingInPlace(@TempDir final Path dir) throws IOException
    {
        final Instance instance = new Instance(dir);
        instance.setGatewayCount(2);
        new EventArchiveLink(instance).set(dir.resolve("first"));
        final Path count = Files.createLink(dir.resolve("old-count"), dir.resolve("gateways"));
        final Path archive = Files.createLink(dir.resolve("old-archive"), dir.resolve("event-archive.path"));

        instance.setGatewayCount(3);
        new EventArchiveLink(instance).set(dir.resolve("second"));

        assertEquals(3, instance.gatewayNames().size());
        assertEquals("2\n", Files.readString(count));
        assertEquals(dir.resolve("first").toString(), Files.readString(archive));
    }
}
