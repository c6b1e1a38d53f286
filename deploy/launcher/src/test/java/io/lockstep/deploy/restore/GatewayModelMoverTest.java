package io.lockstep.deploy.restore;

import io.lockstep.client.HistoryMark;
import io.lockstep.deploy.process.Progress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertFalse;

class GatewayModelMoverTest
{
    /** A gateway that was killed in its first minute has a mark, but no model. */
    @Test
    void shouldSetTheMarkAsideAlsoWithoutAModel(@TempDir final Path dir) throws IOException
    {
        final Path mark = Files.createFile(dir.resolve("model" + HistoryMark.GATEWAY_SUFFIX));

        GatewayModelMover.setAside(dir.resolve("model"), "id", new Progress(System.out));

        assertFalse(Files.exists(mark));
    }
}
