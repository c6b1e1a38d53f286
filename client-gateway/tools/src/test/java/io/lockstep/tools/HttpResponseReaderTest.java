package io.lockstep.tools;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HttpResponseReaderTest
{
    private static final String RESPONSE =
        "HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain\r\nCONTENT-LENGTH: 4\r\nConnection: Close\r\n" +
        "C:\r\n\r\nbody";

    private final HttpResponseReader reader = new HttpResponseReader();

    private boolean accept(final String text) throws IOException
    {
        return reader.accept(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void shouldReadAResponseThatIsCutAnywhere() throws IOException
    {
        for (int cut = 1; cut < RESPONSE.length(); cut++)
        {
            reader.reset();
            assertFalse(accept(RESPONSE.substring(0, cut)));
            assertTrue(accept(RESPONSE.substring(cut)));
            assertEquals(503, reader.status());
            assertTrue(reader.isClosing());
            assertEquals("body", new String(reader.body(), StandardCharsets.ISO_8859_1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "HTTP/2 200 OK\r\nContent-Length: 0\r\n\r\n", "HTTP/1.1 2x0 OK\r\nContent-Length: 0\r\n\r\n",
        "HTTP/1.1\r\n\r\n",
        "HTTP/1.1 200 OK\r\n\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\nab"})
    void shouldRefuseWhatIsNoSuchResponse(final String text)
    {
        assertThrows(ProtocolException.class, () -> accept(text));
    }
}
