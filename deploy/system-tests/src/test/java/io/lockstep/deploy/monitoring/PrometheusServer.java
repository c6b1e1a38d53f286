package io.lockstep.deploy.monitoring;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.process.Await;
import io.lockstep.json.Json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A Prometheus that watches an exchange with {@link ShortRules}. */
final class PrometheusServer implements AutoCloseable
{
    /** The page on monitoring has 15 s. */
    private static final int INTERVAL_MS = 15_000 / ShortRules.FACTOR;

    private final Process process;
    private final GatewayJsonClient api;

    /**
     * @param folder  for its files.
     * @param ports   of the exchange.
     * @param files   port at which the files of verify are served.
     * @param rules   alerts.yml.
     */
    PrometheusServer(final Path folder, final PortLayout ports, final int files, final Path rules)
    {
        // Of the ports that Ports.pickFree finds, the exchange leaves this one.
        final int port = ports.gateway() + 8;
        try
        {
            process = start(folder, port, ports, files, rules);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        api = new GatewayJsonClient(port);
        if (!Await.until(TimeUnit.MINUTES.toMillis(1), () -> 200 == api.open("/-/ready").code()))
        {
            close();
            throw new AssertionError("Prometheus does not start; see " + folder);
        }
    }

    private static Process start(
        final Path folder, final int port, final PortLayout ports, final int files, final Path rules)
        throws IOException
    {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("alerts.yml"), ShortRules.of(Files.readString(rules)));
        final Path configuration = Files.writeString(folder.resolve("prometheus.yml"), """
            global: {scrape_interval: %dms, evaluation_interval: %dms}
            rule_files: [alerts.yml]
            scrape_configs:
            - {job_name: lockstep-node, static_configs: [{targets: [%s]}]}
            - {job_name: lockstep-gateway, static_configs: [{targets: ['127.0.0.1:%d']}]}
            - {job_name: lockstep-bridge, static_configs: [{targets: ['127.0.0.1:%d']}]}
            - {job_name: lockstep-feed, static_configs: [{targets: ['127.0.0.1:%d', '127.0.0.1:%d']}]}
            - {job_name: lockstep-standby, static_configs: [{targets: ['127.0.0.1:%d']}]}
            - {job_name: verify, static_configs: [{targets: ['127.0.0.1:%d']}]}
            - job_name: https
              scheme: https
              tls_config: {insecure_skip_verify: true}
              static_configs: [{targets: ['127.0.0.1:%d']}]
            """.formatted(INTERVAL_MS, INTERVAL_MS,
            List.of(0, 1, 2).stream().map((node) -> "'127.0.0.1:" + ports.nodeHttp(node) + "'")
                .collect(Collectors.joining(", ")),
            ports.gateway(), ports.bridge(), ports.feedHttp(0), ports.feedHttp(1), ports.standbyHttp(), files,
            ports.gateway()));
        return new ProcessBuilder("prometheus", "--config.file=" + configuration,
            "--storage.tsdb.path=" + folder.resolve("data"), "--web.listen-address=127.0.0.1:" + port)
            .redirectErrorStream(true).redirectOutput(folder.resolve("prometheus.log").toFile()).start();
    }

    /** Names of the alerts that fire. */
    Set<String> firing()
    {
        final Map<String, Object> data = Json.asObject(api.open("/api/v1/alerts").json().get("data"));
        return ((List<?>)data.getOrDefault("alerts", List.of())).stream().map(Json::asObject)
            .filter((alert) -> "firing".equals(alert.get("state")))
            .map((alert) -> Json.asObject(alert.get("labels")).get("alertname").toString())
            .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close()
    {
        process.destroy();
        process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
