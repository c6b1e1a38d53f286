package io.lockstep.benchmarks.soak;

import io.lockstep.json.JsonNodes;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs Prometheus range queries over one fixed time range. Single-threaded. */
final class PrometheusClient
{
    private static final int MAX_POINTS = 240;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final HttpClient http = HttpClient.newHttpClient();
    private final URI prometheus;
    private final long fromS;
    private final long stepS;
    private final int points;

    /** The range is in seconds since the epoch. */
    PrometheusClient(final URI prometheus, final long fromS, final long toS)
    {
        this.prometheus = prometheus;
        this.fromS = fromS;
        this.stepS = Math.max(1, (toS - fromS + MAX_POINTS - 1) / MAX_POINTS);
        // Prometheus repeats the last sample beyond the end, which would look flat.
        points = (int)((toS - fromS) / stepS);
    }

    /** One time series of a query result. The values are evenly spaced in time; NaN marks a missing sample. */
    record Series(Map<String, String> labels, double[] values)
    {
    }

    double minutes()
    {
        return points * stepS / 60.0;
    }

    List<Series> ask(final String expression) throws IOException, InterruptedException
    {
        final String query = "query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8) +
            "&start=" + fromS + "&end=" + (fromS + points * stepS) + "&step=" + stepS;
        final HttpResponse<String> answer = http.send(
            HttpRequest.newBuilder(prometheus.resolve("/api/v1/query_range")).timeout(TIMEOUT)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(query)).build(),
            HttpResponse.BodyHandlers.ofString());
        final JsonNode body = JsonNodes.read(answer.body());
        if (!"success".equals(JsonNodes.text(body.path("status"))))
        {
            throw new IOException(
                "Prometheus rejected the query " + expression + ": " + JsonNodes.text(body.path("error")));
        }
        final List<Series> found = new ArrayList<>();
        for (final JsonNode each : body.at("/data/result"))
        {
            final Map<String, String> labels = new TreeMap<>();
            each.path("metric").properties().forEach(
                (label) -> labels.put(label.getKey(), JsonNodes.text(label.getValue())));
            final double[] values = new double[points + 1];
            Arrays.fill(values, Double.NaN);
            for (final JsonNode point : each.path("values"))
            {
                values[(int)((JsonNodes.number(point.get(0)) - fromS) / stepS)] = Double.parseDouble(
                    JsonNodes.text(point.get(1)).replace("+Inf", "Infinity").replace("-Inf", "-Infinity"));
            }
            found.add(new Series(labels, values));
        }
        return found;
    }
}
