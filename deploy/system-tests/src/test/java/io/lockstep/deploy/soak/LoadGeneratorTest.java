package io.lockstep.deploy.soak;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LoadGeneratorTest
{
    @ParameterizedTest
    @CsvSource({"1 failed, 0, 0, true", "1 failed, 1, 0, false", "1 failed, 0, 1, false", "'', 0, 0, false"})
    void shouldTakeARejectForAnAnswer(
        final String reason, final String unknown, final String unanswered, final boolean isAnswered)
    {
        final Properties figures = new Properties();
        figures.putAll(Map.of("void_reason", reason, "unknown", unknown, "unanswered", unanswered));

        assertEquals(isAnswered, LoadGenerator.isOnlyRejected(figures));
    }
}
