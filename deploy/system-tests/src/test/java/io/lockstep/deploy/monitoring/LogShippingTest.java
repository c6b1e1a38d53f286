package io.lockstep.deploy.monitoring;

import ch.qos.logback.core.joran.spi.JoranException;
import io.lockstep.json.Json;
import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** {@code rsyslog-lockstep.conf} in a real rsyslogd. */
@Tag("system")
class LogShippingTest
{
    private static final String CRASH = "# A fatal error has been detected by the Java \"Runtime\" Environment:";
    private static final String UNIT = "lockstep-gateway.service";
    private static final int FRAMES = 250;
    private static final int LINES = 3_000;

    @TempDir
    private Path folder;
    private LogReceiver receiver;
    private String configuration;

    /** Where a process writes its lines to. */
    @FunctionalInterface
    private interface Log
    {
        void write(List<String> lines) throws IOException, InterruptedException;
    }

    @BeforeEach
    void open() throws IOException
    {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/rsyslogd")), "no rsyslogd: apt-get install rsyslog");
        receiver = new LogReceiver();
        configuration = Files.readString(ManualTable.find(Path.of("deploy", "monitoring", "rsyslog-lockstep.conf")));
        edit("target=\"logs.example.com\" port=\"5140\"", "target=\"127.0.0.1\" port=\"" + receiver.port() + "\"");
    }

    @AfterEach
    void close()
    {
        if (null != receiver)
        {
            receiver.close();
        }
    }

    @Test
    void shouldShipFiles() throws IOException, InterruptedException, JoranException
    {
        final Path file = Files.createDirectories(folder.resolve("logs")).resolve("gateway.log");
        edit("\nmodule(load=\"imjournal\"", "\n#module(load=\"imjournal\"");
        edit("\n#module(load=\"imfile\"", "\nmodule(load=\"imfile\"");
        edit("/path/to/run/logs/", file.getParent() + "/");
        shouldShip(file.toString(), new Rsyslog(folder, configuration, List.of()),
            (lines) -> Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    @Test
    void shouldShipTheJournalOfOurUnits() throws IOException, InterruptedException, JoranException
    {
        assumeTrue(Files.isExecutable(Path.of(OwnJournal.WRITER)) && Files.exists(OwnJournal.MACHINE),
            "no journal can be written: apt-get install systemd-journal-remote");
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can mount a journal of its own");
        final OwnJournal journal = new OwnJournal(folder);
        journal.write("ssh.service", List.of("not ours"));
        shouldShip(UNIT, new Rsyslog(folder, configuration, journal.seenBy()), (lines) -> journal.write(UNIT, lines));
    }

    private void shouldShip(final String unit, final Rsyslog rsyslog, final Log log)
        throws IOException, InterruptedException, JoranException
    {
        try (rsyslog)
        {
            rsyslog.start();
            shouldKeepAllFields(unit, log);
            shouldLoseNothing(rsyslog, log);
        }
    }

    private void shouldKeepAllFields(final String unit, final Log log)
        throws IOException, InterruptedException, JoranException
    {
        final List<String> lines = new ArrayList<>();
        lines.add(CRASH);
        for (final String logback : List.of("client-gateway/gateway/src/main/resources/logback.xml",
            "settlement-bridge/src/main/resources/logback.xml",
            "cluster-node/src/main/resources/io/lockstep/node/logback.xml"))
        {
            lines.addAll(productLines(ManualTable.find(Path.of(logback))));
        }
        log.write(lines);
        final List<String> received = receiver.take(lines.size());
        assertEquals(lines.size(), received.size(), received::toString);
        for (int i = 0; i < lines.size(); i++)
        {
            final Map<String, Object> event = Json.asObject(Json.parse(received.get(i)));
            assertNotEquals("", event.remove("host"), received.get(i));
            assertEquals(unit, event.remove("unit"));
            if (0 == i)
            {
                assertTrue(Json.number(event.remove("timestamp")) > 1_000_000_000_000L, received.get(i));
                assertEquals(Map.of("formattedMessage", CRASH), event);
            }
            else
            {
                assertEquals(withIds(Json.asObject(Json.parse(lines.get(i)))), event);
            }
        }
    }

    /** With all that is hard to carry: quotes, line ends, a key that is there twice, a long stack trace. */
    private static List<String> productLines(final Path logback) throws JoranException
    {
        final ProductLog log = new ProductLog(logback);
        log.logger().atInfo().addKeyValue("requestId", "a\"},{\"b").addKeyValue("orderId", Long.MAX_VALUE)
            .addKeyValue("eventSeq", 7).addKeyValue("logPosition", 4096).log("It's \"100 %\" \\ done,\n\tfor 5 €");
        log.logger().atInfo().addKeyValue("buyerOrderId", 1).addKeyValue("sellerOrderId", 2).log("trade");
        log.logger().atInfo().addKeyValue("fromEventSeq", 1).addKeyValue("toEventSeq", 9).log("events stored");
        log.logger().atInfo().addKeyValue("address", "192.0.2.1").addKeyValue("address", "0xabc").log("administration");
        final Exception fault = new IllegalStateException("outer", new IOException("inner"));
        fault.setStackTrace(Collections.nCopies(FRAMES, fault.getStackTrace()[0]).toArray(StackTraceElement[]::new));
        log.logger().error("failed", fault);
        return log.lines();
    }

    private static Map<String, Object> withIds(final Map<String, Object> event)
    {
        if (event.get("kvpList") instanceof List<?> pairs)
        {
            pairs.forEach((pair) -> Json.asObject(pair).forEach((key, value) ->
            {
                if (!"address".equals(key))
                {
                    event.put(key, value);
                }
            }));
        }
        return event;
    }

    /** The receiver goes away and comes back, once with a restart of rsyslogd between. */
    private void shouldLoseNothing(final Rsyslog rsyslog, final Log log) throws IOException, InterruptedException
    {
        final List<String> lines = IntStream.range(0, LINES).mapToObj((i) -> "line " + i).toList();
        receiver.close();
        log.write(lines);
        rsyslog.awaitRefusal(receiver.port());
        receiver.open();
        assertReceived(lines);

        receiver.close();
        // A stopped rsyslogd forgets the line that it was sending.
        log.write(List.of(CRASH));
        rsyslog.awaitRefusal(receiver.port());
        log.write(lines.subList(0, LINES / 2));
        rsyslog.close();
        log.write(lines.subList(LINES / 2, LINES));
        rsyslog.start();
        receiver.open();
        assertReceived(lines);
    }

    private void assertReceived(final List<String> lines) throws InterruptedException
    {
        final List<Object> received = new ArrayList<>();
        while (received.size() < lines.size())
        {
            final List<String> next = receiver.take(1);
            assertEquals(1, next.size(), () -> "no more came after " + received.size() + " lines");
            final Object text = Json.asObject(Json.parse(next.get(0))).get("formattedMessage");
            if (!CRASH.equals(text))
            {
                assertEquals(lines.get(received.size()), text);
                received.add(text);
            }
        }
    }

    private void edit(final String from, final String to)
    {
        assertTrue(configuration.contains(from), from);
        configuration = configuration.replace(from, to);
    }
}
