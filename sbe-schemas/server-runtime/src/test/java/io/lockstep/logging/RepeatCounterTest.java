package io.lockstep.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class RepeatCounterTest
{
    private final LoggerContext context = new LoggerContext();
    private final Logger logger = context.getLogger("node");
    private final List<String> lines = new ArrayList<>();
    private final RepeatCounter counter = new RepeatCounter((event) -> lines.add(event.getFormattedMessage()));

    @Test
    void countsAtGrowingIntervalsAndForgetsAfterSilence()
    {
        for (int second = 0; second <= 40; second++)
        {
            log("failed", null, second);
            counter.reportDue(TimeUnit.SECONDS.toNanos(second));
        }
        assertFalse(counter.reportDue(TimeUnit.SECONDS.toNanos(75)));
        log("failed", null, 101);
        assertEquals(List.of("failed", "failed [repeated 5 times in 5 s]", "failed [repeated 10 times in 10 s]",
            "failed [repeated 20 times in 20 s]", "failed [repeated 5 times in 40 s]", "failed"), lines);
    }

    @Test
    void passesErrorsThatDifferInAnyPart()
    {
        for (final String part : List.of("Aa", "BB"))
        {
            log(part, null, 0);
            log("x".repeat(5_000) + part, null, 0);
            log("agent", new IllegalStateException(part), 0);
            log("agent", new IllegalStateException("channel", new IllegalArgumentException(part)), 0);
        }
        assertEquals(8, lines.size());
    }

    @Test
    void reportsTheCountOfAnErrorThatItEvicts()
    {
        log("old", null, 0);
        log("old", null, 0);
        for (int i = 0; i < RepeatCounter.MAX_ENTRIES; i++)
        {
            log("other " + i, null, 0);
        }
        log("old", null, 0);
        assertEquals(List.of("old", "old [repeated 1 time in 1 s]", "old"),
            lines.stream().filter((line) -> line.startsWith("old")).toList());
    }

    @Test
    void theAppenderKeepsAuditAndInfoLinesAndReportsWhenItStops()
    {
        final ListAppender<ILoggingEvent> target = new ListAppender<>();
        target.start();
        final RepeatCountingAppender appender = new RepeatCountingAppender();
        appender.setContext(context);
        appender.addAppender(target);
        appender.start();
        for (int i = 0; i < 3; i++)
        {
            appender.doAppend(new LoggingEvent("", logger, Level.WARN, "w", null, null));
            appender.doAppend(new LoggingEvent("", logger, Level.INFO, "i", null, null));
            appender.doAppend(new LoggingEvent("", context.getLogger("gateway.audit"), Level.WARN, "a", null, null));
        }
        appender.stop();
        context.stop();
        assertEquals(List.of("w", "i", "a", "i", "a", "i", "a", "w [repeated 2 times"),
            target.list.stream().map((line) -> line.getFormattedMessage().replaceAll(" in .*", "")).toList());
    }

    private void log(final String text, final Throwable error, final long second)
    {
        counter.onLine(new LoggingEvent("", logger, Level.ERROR, text, error, null), TimeUnit.SECONDS.toNanos(second));
    }
}
