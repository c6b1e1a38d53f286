package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.parts.probe.StatusPageClient.Contact;
import io.lockstep.net.StatusServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;

import static org.junit.jupiter.api.Assertions.assertEquals;

class HttpReadinessProbeTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        in any words                       | {"role":"DIVERGED"}                                           | true
        making a new copy                  | {"role":"SEEDING"}                                            | false
        in any words                       | {"kafka":{"state":"RETRYING"},"cql":{"state":"HALTED"}}       | true
        in any words                       | {"cql":{"state":"RUNNING"},"operations":{"state":"HALTED"}}   | true
        cql RETRYING: not opened yet       | {"cql":{"state":"RETRYING"},"operations":{"state":"HALTED"}}  | false
        cql PAUSED: since it HALTED: disk  | {"cql":{"state":"PAUSED","error":"since it HALTED: disk"}}    | false
        """)
    void shouldStopWaitingOnlyInAStateThatNeedsAnOperator(final String reason, final String page, final boolean isFinal)
    {
        try (StatusServer server = new StatusServer("127.0.0.1", 0, StatusServer.TEXT, () -> reason))
        {
            server.page("/status", StatusServer.JSON, () -> page).start();
            final HttpReadinessProbe probe = new HttpReadinessProbe("127.0.0.1", server.port());

            assertEquals(isFinal, probe.isFinal(probe.reasonNotReady()));
        }
    }

    @Test
    void shouldTellASlowProcessFromOneThatIsDown() throws IOException
    {
        try (ServerSocket paused = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
            Socket closed = new Socket())
        {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));

            assertEquals(Contact.TIMED_OUT, StatusPageClient.get(paused.getLocalPort(), "/readyz").contact());
            assertEquals(Contact.TIMED_OUT,
                StatusPageClient.get(URI.create("https://127.0.0.1:" + paused.getLocalPort()), "/readyz").contact());
            assertEquals(Contact.NONE, StatusPageClient.get(closed.getLocalPort(), "/readyz").contact());
        }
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
