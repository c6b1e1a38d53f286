package io.lockstep.deploy.monitoring;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CleanUpShutdownHook;
import io.lockstep.deploy.process.Progress;
import io.lockstep.settings.testing.ManualTable;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Provokes the cause of every alert on a real exchange that a real Prometheus scrapes. Needs root, and Debian's
 * packages prometheus and faketime. {@code -Dalerts.only=REGEX} selects alerts.
 */
class RealCausesTest
{
    private static final Path MONITORING = Path.of("deploy", "monitoring");
    private static final long FIRES_WITHIN_MS = TimeUnit.MINUTES.toMillis(4);
    private static final long SILENT_WITHIN_MS = TimeUnit.MINUTES.toMillis(4);

    private final Progress progress = new Progress(System.out);
    private final List<String> table = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    /** Runs in every build, so that no new alert is forgotten. */
    @Test
    void shouldHaveACauseForEachAlert() throws IOException
    {
        final Set<String> caused = new TreeSet<>();
        new Causes(null, null, null).all().forEach((cause) -> caused.addAll(cause.alerts()));
        final Path source = ManualTable.find(MONITORING.resolve("monitoring.yml"));
        assertEquals(new TreeSet<>(new MonitoringSource(source).alertExpressions().keySet()), caused);
    }

    @Test
    void shouldShortenEachDuration()
    {
        assertEquals("expr: rate(x[20000ms]) > 1 and y offset 120000ms and time() - z > 2 * 5760\nfor: 4000ms",
            ShortRules.of("expr: rate(x[5m]) > 1 and y offset 30m and time() - z > 2 * 86400\nfor: 1m"));
    }

    @Test
    @Tag("alerts")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void shouldFireByItsRealCause()
    {
        final List<AutoCloseable> opened = new ArrayList<>();
        final Runnable close = () ->
        {
            Collections.reverse(opened);
            CloseHelper.closeAll(opened);
        };
        try
        {
            CleanUpShutdownHook.during(close, () -> runAll(opened));
        }
        finally
        {
            close.run();
            System.out.println("| alert | cause | fired after | silent after |\n|---|---|---|---|");
            table.forEach(System.out::println);
        }
        assertEquals(List.of(), faults);
    }

    private int runAll(final List<AutoCloseable> opened)
    {
        final Path target = Path.of("target", "alerts").toAbsolutePath();
        final Instance instance = new Instance(target.resolve("exchange"));
        final InstanceSettings settings =
            InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.DURABLE).withMarket(1);
        final OwnDisk disk = new OwnDisk(target.resolve("disk.img"), instance.dir());
        opened.add(disk);
        final VerifyFile verify = new VerifyFile(instance.dir().resolve("verify.prom"));
        opened.add(verify);
        // What went wrong must be found when the disk is gone.
        opened.add(() ->
        {
            final Path logs = instance.log(Instance.GATEWAY).getParent();
            if (Files.exists(logs))
            {
                OwnDisk.run("cp", "-r", logs.toString(), target.toString());
            }
        });
        final FaultyExchange exchange = new FaultyExchange(instance, settings, progress);
        opened.add(exchange);
        final PrometheusServer prometheus = new PrometheusServer(instance.dir().resolve("prometheus"), settings.ports(),
            verify.port(), ManualTable.find(MONITORING.resolve("alerts.yml")));
        opened.add(prometheus);
        exchange.mend();
        verify.run(exchange);
        final Pattern only = Pattern.compile(System.getProperty("alerts.only", ""));
        for (final Cause cause : new Causes(exchange, disk, verify).all())
        {
            if (!Thread.currentThread().isInterrupted() &&
                cause.alerts().stream().anyMatch((alert) -> only.matcher(alert).find()))
            {
                run(cause, exchange, prometheus);
            }
        }
        return table.size();
    }

    private void run(final Cause cause, final FaultyExchange exchange, final PrometheusServer prometheus)
    {
        final Set<String> alerts = new TreeSet<>(cause.alerts());
        final List<String> times = new ArrayList<>();
        try
        {
            await("silent before: " + cause.words(), alerts, false, prometheus);
            final long begunMs = progress.elapsedMs();
            progress.say(cause.words());
            cause.begin().run();
            for (final String alert : alerts)
            {
                await("fires because " + cause.words(), Set.of(alert), true, prometheus);
                times.add(seconds(begunMs));
            }
        }
        catch (final Exception | AssertionError ex)
        {
            faults.add(cause.words() + ": " + ex);
            progress.say("FAULT " + ex);
        }
        final long undoneMs = progress.elapsedMs();
        String silent = "never";
        try
        {
            cause.undo().run();
            await("silent after: " + cause.words(), alerts, false, prometheus);
            silent = seconds(undoneMs);
            exchange.mend();
        }
        catch (final Exception | AssertionError ex)
        {
            faults.add(cause.words() + ", undone: " + ex);
            progress.say("FAULT " + ex);
        }
        int i = 0;
        for (final String alert : alerts)
        {
            table.add("| " + alert + " | " + cause.words() + " | " +
                (i < times.size() ? times.get(i++) : "never") + " | " + silent + " |");
        }
    }

    private String seconds(final long sinceMs)
    {
        return String.format(Locale.ROOT, "%.0f s", (progress.elapsedMs() - sinceMs) / 1e3);
    }

    private void await(
        final String what, final Set<String> alerts, final boolean isFiring, final PrometheusServer prometheus)
    {
        final boolean isSo = Await.until(isFiring ? FIRES_WITHIN_MS : SILENT_WITHIN_MS, () ->
        {
            final Set<String> firing = prometheus.firing();
            return alerts.stream().allMatch((alert) -> firing.contains(alert) == isFiring);
        });
        progress.say((isSo ? "" : "NOT ") + what + ": " + alerts + "; firing: " + prometheus.firing());
        if (!isSo)
        {
            throw new AssertionError("not " + what + ": " + alerts + ", but " + prometheus.firing());
        }
    }
}
