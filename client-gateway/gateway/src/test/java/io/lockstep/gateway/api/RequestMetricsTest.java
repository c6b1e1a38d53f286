package io.lockstep.gateway.api;

import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import io.lockstep.metrics.testing.Scraped;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RequestMetricsTest
{
    @TempDir
    private Path directory;

    private static String scrape(final ApiRequestFilter gate)
    {
        final Scrape scrape = new Scrape(new MetricList().addAll(RequestMetrics.all()));
        gate.counts().addTo(scrape);
        return scrape.text();
    }

    @Test
    void shouldCountAnswersByRouteAndNeverByWhatClientsMakeUp() throws IOException, InterruptedException
    {
        try (HttpFixture fixture = new HttpFixture(directory))
        {
            fixture.gate.serveMetrics(
                AddressAllowList.of(List.of("127.0.0.1")), Runnable::run, () -> scrape(fixture.gate));
            fixture.get("/api/v3/ping");
            fixture.get("/api/v3/ping?a=1");
            fixture.get("/made-up-1");
            fixture.get("/made-up-2");
            fixture.signed("GET", "/api/v3/account", "", fixture.alice);
            final Scraped scraped = Scraped.from("http://127.0.0.1:" + fixture.port() + "/metrics");
            final String requests = "lockstep_gateway_requests_total";
            assertEquals(1, scraped.value(requests + "{route=\"GET /api/v3/ping\",status=\"200\"}"));
            assertEquals(1, scraped.value(requests + "{route=\"GET /api/v3/ping\",status=\"400\"}"));
            assertEquals(2, scraped.value(requests + "{route=\"\",status=\"404\"}"));
            assertEquals(1, scraped.value(requests + "{route=\"GET /api/v3/account\",status=\"200\"}"));
            assertEquals(1, scraped.value("lockstep_gateway_request_seconds_count{kind=\"read\"}"));
            assertEquals(2, scraped.value("lockstep_gateway_request_seconds_count{kind=\"open\"}"));
        }
    }

    @Test
    void shouldTellStrangersNothing() throws IOException
    {
        try (HttpFixture fixture = new HttpFixture(directory))
        {
            fixture.gate.serveMetrics(AddressAllowList.of(List.of("192.0.2.0/24")), Runnable::run, () -> "secret");
            final HttpResponse<String> refusal = fixture.get("/metrics");
            assertEquals(403, refusal.statusCode());
            assertTrue(refusal.body().contains("metrics.readers: lets in 192.0.2.0/24"), refusal.body());
        }
    }
}
