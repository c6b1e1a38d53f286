package io.lockstep.gateway.http;

import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import io.lockstep.util.Threads;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Reloads the certificates of a process. It compares the files' content, because certbot and Kubernetes renew them by
 * switching a symbolic link. Thread-safe.
 */
public final class CertificateWatcher implements AutoCloseable
{
    private static final long INTERVAL_MS = 1_000;
    private static final MetricList LIST = new MetricList();
    private static final Metric EXPIRY = LIST.gauge("lockstep_certificate_expiry_timestamp_seconds",
        "When the first of the certificates that are served expires, in seconds since the epoch.");

    private final List<ServerCertificate> certificates;
    private final ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor((task) -> Threads.daemon("certificates", task));

    /** @param certificates one for each listener; null for a listener without TLS. */
    public CertificateWatcher(final ServerCertificate... certificates)
    {
        this.certificates = Arrays.stream(certificates).filter(Objects::nonNull).distinct().toList();
    }

    public static List<Metric> metrics()
    {
        return LIST.all();
    }

    public void start()
    {
        certificates.forEach((certificate) ->
            executor.scheduleWithFixedDelay(certificate::reload, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS));
    }

    public void addTo(final Scrape scrape)
    {
        certificates.stream().mapToLong((certificate) -> certificate.expiry().getEpochSecond()).min()
            .ifPresent((seconds) -> scrape.add(EXPIRY, seconds));
    }

    @Override
    public void close()
    {
        executor.shutdown();
    }
}
