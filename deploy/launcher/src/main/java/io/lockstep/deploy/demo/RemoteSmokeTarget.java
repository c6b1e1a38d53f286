package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.parts.StatusPageClient;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The smoke test's view of an exchange that runs on other machines. Single-threaded.
 *
 * @param gateway base URL of the gateway.
 * @param processes {@code host:port} of the status server of each node and of the bridge.
 * @param keys directory with the administrator's and the cashier's API key files.
 */
public record RemoteSmokeTarget(URI gateway, List<String> processes, Path keys) implements SmokeTarget
{
    @Override
    public GatewayJsonClient http()
    {
        return new GatewayJsonClient(gateway);
    }

    @Override
    public ApiKey key(final String permission)
    {
        return ApiKey.read(keys.resolve("api-" + permission.toLowerCase(Locale.ROOT) + ".key"));
    }

    @Override
    public Map<String, StatusPageClient.Answer> pages(final String path)
    {
        final Map<String, StatusPageClient.Answer> pages = new LinkedHashMap<>();
        processes.forEach((process) -> pages.put(process, StatusPageClient.get(URI.create("http://" + process), path)));
        pages.put(gateway.toString(), StatusPageClient.get(gateway, path));
        return pages;
    }

    @Override
    public String notReady()
    {
        return pages("/readyz").entrySet().stream().filter((page) -> 200 != page.getValue().code())
            .map((page) -> page.getKey() + " (" + page.getValue().body().strip() + ")")
            .collect(Collectors.joining(", "));
    }

    /** Checks the bridge's sink positions, so that this machine needs no credentials for the stores. */
    @Override
    public void checkStored(final CheckReporter checks, final Trade trade)
    {
        final long head = statuses().mapToLong((page) -> Json.number(page.get("eventSeq"))).max().orElse(0);
        checks.eventually("Kafka and the database hold trade " + trade.id() + " and every event up to " + head, () ->
        {
            final long kafka = sinkSeq("kafka");
            final long cql = sinkSeq("cql");
            return kafka >= head && cql >= head ? "" : "Kafka holds up to " + kafka + ", the database to " + cql;
        });
    }

    private long sinkSeq(final String sink)
    {
        return statuses().mapToLong((page) -> Json.number(Json.asObject(page.get(sink)).get("eventSeq")))
            .max().orElse(Json.NO_NUMBER);
    }

    private Stream<Map<String, Object>> statuses()
    {
        return pages("/status").values().stream().map(StatusPageClient.Answer::fields);
    }
}
