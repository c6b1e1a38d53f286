package io.lockstep.gateway.api;

import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.limits.AccountOrderLimiter;
import io.lockstep.gateway.limits.AddressRateLimiter;
import io.lockstep.gateway.limits.FillRateLimiter;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.model.OrderRateTracker;
import org.agrona.concurrent.EpochClock;

import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Applies the rate limits to requests, and reports their use in response headers. Thread-safe. */
public final class RequestRateLimiter
{
    /** Response bytes per unit of request weight. */
    static final int BYTES_PER_WEIGHT = 64 * 1024;

    private static final String HEADER = "X-MBX-";
    /** Exempt from rate limits, because a load balancer would take a 429 for a dead gateway. */
    private static final Set<String> HEALTH_CHECKS = Set.of("/livez", "/readyz", "/status", "/metrics");
    /** The number of orders that each route places. */
    private static final Map<String, Integer> NEW_ORDERS = Map.of(
        "/api/v3/order", 1, "/api/v3/order/cancelReplace", 1, "/api/orders", 1, "/api/v1/order/create", 1,
        "/api/v3/orderList/oco", 2, "/api/v3/order/oco", 2, "/api/v3/orderList/oto", 2, "/api/v3/orderList/otoco", 3);

    private final AddressRateLimiter addressLimits;
    private final AccountOrderLimiter orderLimits;
    private final FillRateLimiter fillLimits;
    private final RateLimits limits;
    private final EpochClock clock;
    private final Supplier<OrderRateTracker> exchangeRates;

    /** An order rate limit and the current count. */
    private record OrderCount(long limit, long count)
    {
        /** Picks the stricter limit, which is the one that a client must observe. */
        private OrderCount or(final long otherLimit, final long otherCount)
        {
            final boolean isOther =
                RateLimits.NONE != otherLimit && (RateLimits.NONE == limit || otherLimit < limit);
            return isOther ? new OrderCount(otherLimit, otherCount) : this;
        }
    }

    public RequestRateLimiter(
        final RateLimits limits, final EpochClock clock, final Supplier<OrderRateTracker> exchangeRates)
    {
        this.limits = limits;
        this.clock = clock;
        this.exchangeRates = exchangeRates;
        this.addressLimits = new AddressRateLimiter(limits.weightPerMinute(), clock);
        this.orderLimits = new AccountOrderLimiter(limits, clock);
        this.fillLimits = new FillRateLimiter(limits.fillsPerSecond(), clock);
    }

    /** Charges a weight of 1, except for a health check without a body. A null address is exempt. */
    void begin(final HttpCall call, final InetAddress address, final boolean hasBody)
    {
        if (null != address && (hasBody || !HEALTH_CHECKS.contains(call.path())))
        {
            reportWeight(call, addressLimits.use(address, 1));
        }
    }

    void charge(final InetAddress address, final int weight)
    {
        if (null != address)
        {
            addressLimits.use(address, weight);
        }
    }

    /** Charges extra weight for a large response. The response is still sent; the next request hits the limit. */
    void chargeAnswer(final HttpCall call, final int bytes)
    {
        if (bytes >= 2 * BYTES_PER_WEIGHT && null != call.address() && !HEALTH_CHECKS.contains(call.path()))
        {
            final int excess = bytes / BYTES_PER_WEIGHT - RequestWeights.of(call.method(), call.path(), call.params());
            if (excess > 0)
            {
                reportWeight(call, addressLimits.add(call.address(), excess));
            }
        }
    }

    /** Charges the rest of the request's weight, once its parameters are known. */
    void weigh(final HttpCall call, final InetAddress address)
    {
        final int weight = RequestWeights.of(call.method(), call.path(), call.params());
        if (null != address && weight > 1)
        {
            reportWeight(call, addressLimits.use(address, weight - 1));
        }
        final Integer orders = NEW_ORDERS.get(call.path());
        if ("POST".equals(call.method()) && null != orders)
        {
            countOrders(call, orders);
        }
    }

    /** Counts new orders towards the account's rate limits. */
    public void countOrders(final HttpCall call, final int orders)
    {
        fillLimits.require(call.accountId());
        call.limitFills(fillLimits);
        final OrderCount[] counts = counts(call.accountId(), orders);
        call.header(HEADER + "ORDER-COUNT-10S", counts[0].count);
        call.header(HEADER + "ORDER-COUNT-1D", counts[1].count);
    }

    /** The counts for ten seconds and for a day, including the new orders that the exchange has not yet seen. */
    private OrderCount[] counts(final long accountId, final int orders)
    {
        final AccountOrderLimiter.Counts own = orderLimits.use(accountId, orders);
        final OrderRateTracker exchange = exchangeRates.get();
        final OrderRateTracker.Limits exchangeLimits = exchange.of(accountId);
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(clock.time());
        return new OrderCount[]{
            new OrderCount(limits.ordersPerTenSeconds(), own.inTenSeconds())
                .or(exchangeLimits.perTenSeconds(), exchange.inTenSeconds(accountId, nowNs) + orders),
            new OrderCount(limits.ordersPerDay(), own.inDay())
                .or(exchangeLimits.perDay(), exchange.inDay(accountId, nowNs) + orders)};
    }

    private static void reportWeight(final HttpCall call, final long used)
    {
        call.header(HEADER + "USED-WEIGHT", used);
        call.header(HEADER + "USED-WEIGHT-1M", used);
    }

    /** Writes all rate limits, for {@code exchangeInfo}. */
    public void writeLimits(final JsonWriter json)
    {
        write(json, "REQUEST_WEIGHT", "MINUTE", 1, limits.weightPerMinute(), null);
        final OrderRateTracker.Limits exchange = exchangeRates.get().ofAll();
        write(json, "ORDERS", "SECOND", 10,
            new OrderCount(limits.ordersPerTenSeconds(), 0).or(exchange.perTenSeconds(), 0).limit, null);
        write(json, "ORDERS", "DAY", 1, new OrderCount(limits.ordersPerDay(), 0).or(exchange.perDay(), 0).limit, null);
    }

    /** Writes the weight limit and the address's used weight. */
    void writeUsedWeight(final JsonWriter json, final InetAddress address)
    {
        write(json, "REQUEST_WEIGHT", "MINUTE", 1, limits.weightPerMinute(),
            null == address ? 0 : addressLimits.used(address));
    }

    /** Writes the order rate limits and the account's counts. */
    public void writeOrderCounts(final JsonWriter json, final long accountId)
    {
        final OrderCount[] counts = counts(accountId, 0);
        write(json, "ORDERS", "SECOND", 10, counts[0].limit, counts[0].count);
        write(json, "ORDERS", "DAY", 1, counts[1].limit, counts[1].count);
    }

    private static void write(
        final JsonWriter json,
        final String type,
        final String interval,
        final int intervalNum,
        final long limit,
        final Long count)
    {
        if (RateLimits.NONE != limit)
        {
            json.beginObject().field("rateLimitType", type)
                .field("interval", interval)
                .field("intervalNum", intervalNum)
                .field("limit", limit);
            if (null != count)
            {
                json.field("count", count);
            }
            json.endObject();
        }
    }
}
