package io.lockstep.benchmarks.load;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EventTimelineTest
{
    @ParameterizedTest
    @CsvSource({"200, 0", "199, 1000", "149, 1500", "100, 1990", "99, 10000", "-1, 10000", "201, 0"})
    void shouldGiveTheAgeOfTheFirstMissingEvent(final long readerEventSeq, final long lagNs)
    {
        final EventTimeline timeline = new EventTimeline();
        timeline.add(100, 0);
        // The cluster was idle until here.
        timeline.add(100, 8_000);
        timeline.add(200, 9_000);
        // A follower's position says nothing about when an event was made.
        timeline.add(150, 9_001);

        assertEquals(lagNs, timeline.lagNs(readerEventSeq, 10_000));
    }
}
