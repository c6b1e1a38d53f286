package io.lockstep.deploy.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitReporterTest
{
    private final List<String> said = new ArrayList<>();

    @Test
    void shouldSayWhyWheneverALineIsDue()
    {
        final WaitReporter waiting = new WaitReporter(said::add, 0);
        waiting.on(() -> "kafka (port 9093 is closed)");
        waiting.on(() -> "kafka (no broker is registered)");
        assertEquals(List.of(
            "still waiting for kafka (port 9093 is closed)",
            "still waiting for kafka (no broker is registered)"), said);
    }

    @Test
    void shouldSayNothingOnceNothingIsInTheWay()
    {
        new WaitReporter(said::add, 0).on(() -> "");
        assertEquals(List.of(), said);
    }

    @Test
    void shouldNotEvenAskForTheReasonEarlier()
    {
        new WaitReporter(said::add, Long.MAX_VALUE).on(() -> fail("asked"));
        assertEquals(List.of(), said);
    }
}
