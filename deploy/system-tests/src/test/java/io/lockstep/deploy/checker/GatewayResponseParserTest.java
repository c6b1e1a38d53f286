package io.lockstep.deploy.checker;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class GatewayResponseParserTest
{
    private final StreamRecording stream = new StreamRecording(1);

    @Test
    void shouldAcceptTheNoticeOfAGatewayThatStops()
    {
        GatewayResponseParser.record(Map.of("e", "serverShutdown", "E", 1L), stream);
        assertEquals(List.of(), stream.reports);
    }

    @Test
    void shouldNameAnEventThatNoRunCauses()
    {
        assertEquals("unexpected user data stream event: listenKeyExpired", assertThrows(
            IllegalArgumentException.class,
            () -> GatewayResponseParser.record(Map.of("e", "listenKeyExpired"), stream)).getMessage());
    }
}
