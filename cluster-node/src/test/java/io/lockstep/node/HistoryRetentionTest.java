package io.lockstep.node;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HistoryRetentionTest
{
    private static final Duration DAY = Duration.ofDays(1);
    private static final Optional<Instant> NOW = Optional.of(Instant.EPOCH.plus(DAY));

    @Test
    void shouldGiveUpOnlyWhatThePurgerWouldDelete()
    {
        final HistoryRetention retention = new HistoryRetention(DAY, 0, () -> 200, () -> NOW);
        assertTrue(retention.hasExpired(0, 200, 0));
        assertFalse(retention.hasExpired(0, 200, 1), "too young");
        assertFalse(retention.hasExpired(0, 201, 0), "the bridge needs them");
        assertFalse(new HistoryRetention(DAY, 0, () -> 200, Optional::empty).hasExpired(0, 200, 0), "no time");
        assertFalse(
            new HistoryRetention(NodeConfiguration.Upkeep.FOR_EVER, 0, () -> 200, () -> NOW).hasExpired(0, 200, 0));
    }

    @Test
    void shouldFetchWhatTheArchiveMayLack()
    {
        final HistoryRetention retention = new HistoryRetention(DAY, 100, () -> 200, () -> NOW);
        assertFalse(retention.hasExpired(99, 200, 0));
        assertTrue(retention.hasExpired(100, 200, 0));
    }
}
