package io.lockstep.deploy.parts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

import static org.junit.jupiter.api.Assertions.assertEquals;

class HttpReadinessProbeTest
{
    @ParameterizedTest
    @CsvSource({"the cluster was restored or replaced; restart the standby, true", "making a new copy, false"})
    void shouldNotWaitForAStandbyThatCannotResume(final String reason, final boolean isFinal)
    {
        assertEquals(isFinal, new HttpReadinessProbe("127.0.0.1", 0).isFinal(reason), reason);
    }

    @Test
    void shouldNotCallThePortOfAPausedProcessClosed() throws IOException
    {
        try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            assertEquals("port " + paused.getLocalPort() + " does not answer",
                new HttpReadinessProbe("127.0.0.1", paused.getLocalPort()).reasonNotReady());
        }
    }
}
