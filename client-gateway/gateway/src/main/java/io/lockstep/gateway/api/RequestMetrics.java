package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.metrics.Histogram;
import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import io.netty.channel.Channel;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts and times HTTP and WebSocket requests by route. Thread-safe. */
public final class RequestMetrics
{
    private static final MetricList LIST = new MetricList();
    private static final Metric REQUESTS = LIST.counter("lockstep_gateway_requests_total",
        "Requests by route and HTTP status. The route is empty for unknown paths and early rate limit rejects.",
        "route", "status");
    private static final Metric DURATIONS = LIST.histogram("lockstep_gateway_request_seconds",
        "Time from a complete request to its response, by the route's permission: open, read, trade, admin …", "kind");
    private static final String NO_ROUTE = "";

    private final Map<Key, LongAdder> requests = new ConcurrentHashMap<>();
    private final Map<String, Histogram> durations = new ConcurrentHashMap<>();

    private record Key(String route, int httpStatus)
    {
    }

    /** Records the metrics of one request as its response passes through. */
    final class Measured implements ReplySink
    {
        private final ReplySink client;
        private final long beginNs = System.nanoTime();
        private Router.Route route;

        private Measured(final ReplySink client)
        {
            this.client = client;
        }

        void route(final Router.Route found)
        {
            route = found;
        }

        @Override
        public Channel channel()
        {
            return client.channel();
        }

        @Override
        public void header(final String name, final String value)
        {
            client.header(name, value);
        }

        @Override
        public void orderCounts(final List<RateUsage> counts)
        {
            client.orderCounts(counts);
        }

        @Override
        public void error(final ApiException reason)
        {
            client.error(reason);
        }

        @Override
        public void send(final int httpStatus, final String contentType, final String body)
        {
            final String name = null == route ? NO_ROUTE : route.name();
            requests.computeIfAbsent(new Key(name, httpStatus), (key) -> new LongAdder()).increment();
            if (null != route)
            {
                durations.computeIfAbsent(route.kind(), (kind) -> new Histogram()).record(System.nanoTime() - beginNs);
            }
            client.send(httpStatus, contentType, body);
        }
    }

    Measured begin(final ReplySink client)
    {
        return new Measured(client);
    }

    public static List<Metric> all()
    {
        return LIST.all();
    }

    public void addTo(final Scrape scrape)
    {
        requests.forEach((key, count) ->
            scrape.add(REQUESTS, count.sum(), key.route(), Integer.toString(key.httpStatus())));
        durations.forEach((kind, histogram) -> scrape.add(DURATIONS, histogram, kind));
    }
}
