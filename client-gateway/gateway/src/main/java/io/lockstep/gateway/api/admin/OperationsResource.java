package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.Permission;
import io.lockstep.settings.Endpoint;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Collects the metrics of the gateway and of the configured nodes and bridge, for the operations page. */
public final class OperationsResource
{
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /** Prefixes of thousands of metric lines that the page does not show. */
    private static final List<String> LEFT_OUT = List.of("#", "driver_", "archive_", "lockstep_gateway_requests_total");

    private final List<Endpoint> processes;
    private final Supplier<String> ownMetrics;
    private final Executor executor;
    private final LongSupplier epochMicros;
    private final HttpClient http;

    /**
     * @param processes the status endpoints to scrape.
     * @param executor runs {@code ownMetrics}, which reads files.
     * @param epochMicros the server time, in microseconds since the epoch.
     */
    public OperationsResource(
        final List<Endpoint> processes,
        final Supplier<String> ownMetrics,
        final Executor executor,
        final LongSupplier epochMicros)
    {
        this.processes = processes;
        this.ownMetrics = ownMetrics;
        this.executor = executor;
        this.epochMicros = epochMicros;
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/overview", Permission.SUPPORT, this::overview);
    }

    private CompletableFuture<Void> overview(final HttpCall call)
    {
        call.params().requireAllRead();
        final List<CompletableFuture<String>> asked = processes.stream().map(this::ask).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenRunAsync(() ->
        {
            final JsonWriter json = new JsonWriter().beginObject()
                .field("time", epochMicros.getAsLong() / 1_000)
                .name("processes").beginArray();
            for (int i = 0; i < asked.size(); i++)
            {
                write(json, processes.get(i).toString(), asked.get(i).join());
            }
            write(json, "of this page", ownMetrics.get());
            call.reply(json.endArray().endObject());
        }, executor);
    }

    /** Scrapes a process. Completes with null if the scrape fails. */
    private CompletableFuture<String> ask(final Endpoint process)
    {
        final HttpRequest request =
            HttpRequest.newBuilder(URI.create("http://" + process + "/metrics")).timeout(TIMEOUT).build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
            .handle((response, problem) -> null == problem && 200 == response.statusCode() ? response.body() : null);
    }

    private static boolean isShown(final String line)
    {
        return LEFT_OUT.stream().noneMatch(line::startsWith) && !line.contains("_bucket{");
    }

    private static void write(final JsonWriter json, final String address, final String metrics)
    {
        json.beginObject().field("address", address);
        if (null == metrics)
        {
            json.field("problem", "does not answer");
        }
        else
        {
            json.name("metrics").beginObject();
            metrics.lines().filter(OperationsResource::isShown).forEach((line) ->
            {
                final int blank = line.lastIndexOf(' ');
                json.field(line.substring(0, blank), line.substring(blank + 1));
            });
            json.endObject();
        }
        json.endObject();
    }
}
