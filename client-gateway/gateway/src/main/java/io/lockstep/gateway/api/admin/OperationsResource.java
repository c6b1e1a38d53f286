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
import java.util.stream.Stream;

/** Collects the metrics of the gateway and of the other configured processes, for the operations page. */
public final class OperationsResource
{
    /**
     * A process to scrape.
     *
     * @param name is displayed while the process does not answer; null if the configuration does not provide one.
     */
    public record Watched(Endpoint endpoint, String name)
    {
    }

    /** A node's default status port, relative to the port of its archive. */
    private static final int STATUS_AFTER_ARCHIVE = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /** Prefixes of thousands of metric lines that the page does not show. */
    private static final List<String> LEFT_OUT = List.of("#", "driver_", "archive_", "lockstep_gateway_requests_total");

    private final Supplier<List<Watched>> watched;
    private final Supplier<String> ownMetrics;
    private final Executor executor;
    private final LongSupplier epochMicros;
    private final HttpClient http;

    /**
     * @param executor runs {@code watched} and {@code ownMetrics}, which read files.
     * @param epochMicros the server time, in microseconds since the epoch.
     */
    public OperationsResource(
        final Supplier<List<Watched>> watched,
        final Supplier<String> ownMetrics,
        final Executor executor,
        final LongSupplier epochMicros)
    {
        this.watched = watched;
        this.ownMetrics = ownMetrics;
        this.executor = executor;
        this.epochMicros = epochMicros;
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
    }

    /**
     * Returns the listed processes and the feeds, each once.
     *
     * @param archives of the nodes, in the order of their ids.
     */
    public static List<Watched> watched(
        final List<Endpoint> listed, final List<Endpoint> feeds, final List<Endpoint> archives)
    {
        return Stream.concat(listed.stream(), feeds.stream()).distinct().map((endpoint) ->
        {
            final int nodeId = archives.indexOf(new Endpoint(endpoint.host(), endpoint.port() - STATUS_AFTER_ARCHIVE));
            return new Watched(endpoint, feeds.contains(endpoint) ? "Feed" : nodeId < 0 ? null : "Node " + nodeId);
        }).toList();
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/overview", Permission.SUPPORT, this::overview);
    }

    private CompletableFuture<Void> overview(final HttpCall call)
    {
        call.params().requireAllRead();
        return CompletableFuture.supplyAsync(watched, executor).thenCompose((processes) -> reply(call, processes));
    }

    private CompletableFuture<Void> reply(final HttpCall call, final List<Watched> processes)
    {
        final List<CompletableFuture<String>> asked =
            processes.stream().map(Watched::endpoint).map(this::ask).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenRunAsync(() ->
        {
            final JsonWriter json = new JsonWriter().beginObject()
                .field("time", epochMicros.getAsLong() / 1_000)
                .name("processes").beginArray();
            for (int i = 0; i < asked.size(); i++)
            {
                final Watched process = processes.get(i);
                write(json, process.endpoint().toString(), process.name(), asked.get(i).join());
            }
            write(json, "of this page", null, ownMetrics.get());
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

    private static void write(final JsonWriter json, final String address, final String name, final String metrics)
    {
        json.beginObject().field("address", address);
        if (null != name)
        {
            json.field("name", name);
        }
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
