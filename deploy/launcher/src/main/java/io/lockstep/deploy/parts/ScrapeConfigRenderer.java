package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Renders the Prometheus scrape configuration of a local exchange. Stateless. */
final class ScrapeConfigRenderer
{
    private ScrapeConfigRenderer()
    {
    }

    /** Written at every start, whether or not Prometheus is installed. No Lockstep process reads it. */
    static void write(final Instance instance, final Path monitoring)
    {
        final PortLayout ports = instance.settings().ports();
        final String standby = !instance.hasStandby() ? "" :
            "- {job_name: lockstep-standby, static_configs: [{targets: [" + target(ports.standbyHttp()) + "]}]}\n";
        final String feeds = !instance.hasFeed() ? "" : "- {job_name: lockstep-feed, static_configs: [{targets: [" +
            target(ports.feedHttp(0)) + ", " + target(ports.feedHttp(1)) + "]}]}\n";
        TextFile.write(instance.config("prometheus.yml"),
            render(ports, instance.gatewayNames().size(), monitoring.resolve("alerts.yml")) + feeds + standby);
    }

    static String render(final PortLayout ports, final int gatewayCount, final Path rules)
    {
        final String nodes = IntStream.range(0, ports.nodes().size())
            .mapToObj((node) -> target(ports.nodeHttp(node))).collect(Collectors.joining(", "));
        final String gateways = IntStream.rangeClosed(1, gatewayCount)
            .mapToObj((number) -> target(ports.gateway(number))).collect(Collectors.joining(", "));
        return """
            # prometheus --config.file=THIS_FILE --storage.tsdb.path=FOLDER
            global: {scrape_interval: 5s, evaluation_interval: 5s}
            rule_files: ['%s']
            scrape_configs:
            - {job_name: lockstep-node, static_configs: [{targets: [%s]}]}
            - {job_name: lockstep-gateway, static_configs: [{targets: [%s]}]}
            - {job_name: lockstep-bridge, static_configs: [{targets: [%s]}]}
            """.formatted(
            rules.toString().replace("'", "''"), nodes, gateways, target(ports.bridge()));
    }

    private static String target(final int port)
    {
        return "'127.0.0.1:" + port + "'";
    }
}
