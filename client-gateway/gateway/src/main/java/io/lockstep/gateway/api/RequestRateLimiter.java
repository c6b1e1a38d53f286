package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.limits.AccountOrderLimiter;
import io.lockstep.gateway.limits.AddressRateLimiter;
import io.lockstep.gateway.limits.FillRateLimiter;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.gateway.model.order.OrderRateTracker;
import org.agrona.concurrent.EpochClock;

import java.net.InetAddress;
import java.util.List;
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
    private static final int OK = 200;
    private static final String EMPTY_LIST = "[]";
    private static final Set<String> CANCELS = Set.of("/api/v3/order", "/api/v3/orderList", "/api/v3/openOrders");
    /** The number of orders that each route places. */
    private static final Map<String, Integer> NEW_ORDERS = Map.of(
        "/api/v3/order", 1, "/api/v3/order/cancelReplace", 1, "/api/orders", 1, "/api/v1/order/create", 1,
        "/api/v3/orderList/oco", 2, "/api/v3/order/oco", 2, "/api/v3/orderList/oto", 2, "/api/v3/orderList/otoco", 3,
        "/api/v3/orderList/opo", 2, "/api/v3/orderList/opoco", 3);

    private final AddressRateLimiter addressLimits;
    private final AccountOrderLimiter orderLimits;
    private final FillRateLimiter fillLimits;
    private final RateLimits limits;
    private final EpochClock clock;
    private final Supplier<OrderRateTracker> exchangeRates;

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
            useWeight(call, address, 1);
        }
    }

    void charge(final InetAddress address, final int weight)
    {
        if (null != address)
        {
            addressLimits.use(address, weight);
        }
    }

    /** Corrects a request's weight once its response is known. */
    void chargeAnswer(final HttpCall call, final int httpStatus, final int bytes)
    {
        if (null == call.address())
        {
            return;
        }
        // A large response is still sent; the next request hits the limit.
        if (bytes >= 2 * BYTES_PER_WEIGHT && !HEALTH_CHECKS.contains(call.path()))
        {
            final int excess = bytes / BYTES_PER_WEIGHT - RequestWeights.of(call.method(), call.path(), call.params());
            if (excess > 0)
            {
                reportWeight(call, addressLimits.add(call.address(), excess));
            }
        }
        else if (OK == httpStatus && bytes > EMPTY_LIST.length() && !call.isDuplicate() && isFreeIfApplied(call))
        {
            reportWeight(call, addressLimits.add(call.address(), -1));
        }
    }

    /**
     * Whether the request costs no weight if it is applied. The order rate limits already bound such requests, except
     * for a duplicate and for a mass cancel that finds nothing.
     */
    private static boolean isFreeIfApplied(final HttpCall call)
    {
        return call.dialect().refundsWeightOfOrders() &&
            ("POST".equals(call.method()) ? NEW_ORDERS.containsKey(call.path()) :
            "DELETE".equals(call.method()) && CANCELS.contains(call.path()));
    }

    /** Charges the rest of the request's weight, once its parameters are known. */
    void weigh(final HttpCall call, final InetAddress address)
    {
        final int weight = RequestWeights.of(call.method(), call.path(), call.params());
        if (null != address && weight > 1)
        {
            useWeight(call, address, weight - 1);
        }
        final Integer orders = NEW_ORDERS.get(call.path());
        // In this mode the cancel of a cancelReplace is exempt from the limits, so its handler counts the order.
        final boolean isCountedLater =
            "CANCEL_ONLY".equals(Params.upperCase(call.params().peek("orderRateLimitExceededMode")));
        if ("POST".equals(call.method()) && null != orders && !isCountedLater && !call.params().isCancel())
        {
            countOrders(call, orders);
        }
    }

    /** Counts new orders towards the account's rate limits. The response reports the counts, even if it is a 429. */
    public void countOrders(final HttpCall call, final int orders)
    {
        try
        {
            fillLimits.require(call.accountId());
            call.limitFills(fillLimits);
            reportOrders(call, counts(call.accountId(), orders));
        }
        catch (final ApiException ex)
        {
            reportOrders(call, counts(call.accountId(), 0));
            throw ex;
        }
    }

    private static void reportOrders(final HttpCall call, final List<RateUsage> counts)
    {
        call.header(HEADER + "ORDER-COUNT-10S", counts.get(0).count());
        call.header(HEADER + "ORDER-COUNT-1D", counts.get(1).count());
        call.orderCounts(counts);
    }

    /** Throws if the cluster's own order rate limits would reject another order of the account. */
    public void requireClusterRoom(final long accountId)
    {
        final OrderRateTracker exchange = exchangeRates.get();
        final OrderRateTracker.Limits clusterLimits = exchange.of(accountId);
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(clock.time());
        requireRoom(clusterLimits.perDay(), exchange.inDay(accountId, nowNs), "1 DAY", TimeUnit.DAYS.toSeconds(1));
        requireRoom(clusterLimits.perTenSeconds(), exchange.inTenSeconds(accountId, nowNs), "10 SECOND", 10);
    }

    private void requireRoom(final int limit, final int count, final String span, final long spanSeconds)
    {
        if (OrderRateTracker.NONE != limit && count >= limit)
        {
            throw ApiErrors.tooManyOrders(
                limit, span, spanSeconds - TimeUnit.MILLISECONDS.toSeconds(clock.time()) % spanSeconds);
        }
    }

    /** The counts for ten seconds and for a day, including the new orders that the exchange has not yet seen. */
    private List<RateUsage> counts(final long accountId, final int orders)
    {
        final OrderRateTracker exchange = exchangeRates.get();
        final AccountOrderLimiter.Counts own = orderLimits.use(accountId, orders, exchange.takeFirstFills(accountId));
        final OrderRateTracker.Limits exchangeLimits = exchange.of(accountId);
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(clock.time());
        return List.of(
            RateUsage.ofOrdersInTenSeconds(limits.ordersPerTenSeconds(), own.inTenSeconds())
                .or(exchangeLimits.perTenSeconds(), exchange.inTenSeconds(accountId, nowNs) + orders),
            RateUsage.ofOrdersInDay(limits.ordersPerDay(), own.inDay())
                .or(exchangeLimits.perDay(), exchange.inDay(accountId, nowNs) + orders));
    }

    private void useWeight(final HttpCall call, final InetAddress address, final int weight)
    {
        try
        {
            reportWeight(call, addressLimits.use(address, weight));
        }
        catch (final ApiException ex)
        {
            reportWeight(call, address);
            throw ex;
        }
    }

    /** Reports the used weight without charging any. */
    void reportWeight(final HttpCall call, final InetAddress address)
    {
        reportWeight(call, usedWeight(address).count());
    }

    private static void reportWeight(final HttpCall call, final long used)
    {
        call.header(HEADER + "USED-WEIGHT", used);
        call.header(HEADER + "USED-WEIGHT-1M", used);
    }

    RateUsage usedWeight(final InetAddress address)
    {
        return RateUsage.ofWeight(limits.weightPerMinute(), null == address ? 0 : addressLimits.used(address));
    }

    /** Writes all rate limits, for {@code exchangeInfo}. */
    public void writeLimits(final JsonWriter json)
    {
        final OrderRateTracker.Limits exchange = exchangeRates.get().ofAll();
        usedWeight(null).write(json, false);
        RateUsage.ofOrdersInTenSeconds(limits.ordersPerTenSeconds(), 0).or(exchange.perTenSeconds(), 0)
            .write(json, false);
        RateUsage.ofOrdersInDay(limits.ordersPerDay(), 0).or(exchange.perDay(), 0).write(json, false);
    }

    /** The order rate limits and the account's counts. */
    public List<RateUsage> orderCounts(final long accountId)
    {
        return counts(accountId, 0);
    }
}
