package io.lockstep.gateway.badday;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.badday.OrderAuditor.OrderFate;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.websocket.WebSocketAcceptor;
import io.lockstep.projection.OrderInfo;
import org.agrona.concurrent.EpochClock;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static io.lockstep.gateway.api.Router.sync;

/** The routes that start, end and report a bad day. */
public final class BadDayResource
{
    private static final String PATH = "/api/v1/admin/bad-days";
    private static final String API_KEY = "apiKey";

    private final BadDayRegistry days = new BadDayRegistry();
    private final ClusterFacade cluster;
    private final ApiKeyStore keys;
    private final EpochClock clock;

    public BadDayResource(final AsyncClusterClient port, final ApiKeyStore keys, final EpochClock clock)
    {
        this.cluster = new ClusterFacade(port);
        this.keys = keys;
        this.clock = clock;
    }

    /** Adds the routes of a gateway that was not started for testing. They reject every request. */
    public static void addRejectingRoutes(final Router router)
    {
        for (final String method : List.of("POST", "DELETE", "GET"))
        {
            router.signed(method, PATH, Permission.ADMIN, (call) ->
            {
                throw ApiErrors.unsupported(403, "testing: is false, so this gateway has no bad days");
            });
        }
    }

    /** Adds the routes, and intercepts all requests and streams. Call it before the server starts. */
    public void install(final ApiRequestFilter gate, final WebSocketAcceptor webSockets)
    {
        gate.addRoutes((router) ->
        {
            router.signed("POST", PATH, Permission.ADMIN, sync(this::start));
            router.signed("DELETE", PATH, Permission.ADMIN, sync(this::end));
            router.signed("GET", PATH, Permission.ADMIN, this::report);
        });
        gate.interceptWith(new RequestFaultInjector(days, keys, gate));
        webSockets.interceptWith((reader, topic, key, channel, shutdown) ->
            new StreamFaultInjector(days, reader, topic, key, channel, shutdown));
    }

    private void start(final HttpCall call)
    {
        final Params params = call.params();
        final ApiKey key = keys.find(params.mandatory(API_KEY));
        if (null == key || ApiKey.NO_ACCOUNT == key.accountId())
        {
            throw ApiErrors.invalid(
                API_KEY, null == key ? "this gateway has no such key" : "must be a key of an account");
        }
        final BadDay day = new BadDay(
            key.key(), key.accountId(), BadDayPlan.of(params), new KeylessSelector(params.optional("keyless")), clock);
        params.requireAllRead();
        days.add(day);
        call.reply(day.writePlan(new JsonWriter().beginObject()).endObject());
    }

    private void end(final HttpCall call)
    {
        final BadDay day = find(call.params());
        day.end();
        call.reply(day.writePlan(new JsonWriter().beginObject()).endObject());
    }

    private CompletableFuture<Void> report(final HttpCall call)
    {
        final BadDay day = find(call.params());
        final List<Long> orderIds = day.unsettledOrderIds();
        return cluster.read(call, (model) -> fates(model.account(day.accountId()), orderIds))
            .thenAccept((fates) -> call.render(InjectionLog.MAX_ENTRIES, () -> call.reply(day.report(fates))));
    }

    private static Map<Long, OrderFate> fates(final AccountView account, final List<Long> orderIds)
    {
        final Map<Long, OrderFate> fates = new HashMap<>();
        for (final long orderId : orderIds)
        {
            final OrderInfo order = null == account ? null : account.order(orderId);
            if (null != order)
            {
                fates.put(orderId, new OrderFate(
                    OrderInfo.statusName(order.status(), order.closeReason()), account.isOpen(orderId),
                    TimeUnit.NANOSECONDS.toMillis(order.updateTimeNs())));
            }
        }
        return fates;
    }

    /** The parameter that names the API key is optional as long as only one key has had a bad day. */
    private BadDay find(final Params params)
    {
        final String name = params.optional(API_KEY);
        params.requireAllRead();
        final List<BadDay> found =
            days.all().stream().filter((day) -> null == name || name.equals(day.apiKey())).toList();
        if (found.isEmpty())
        {
            throw ApiErrors.invalid(
                API_KEY, (null == name ? "no key has had a" : "this key has had no") +
                " bad day since the gateway started");
        }
        if (found.size() > 1)
        {
            throw ApiErrors.invalid(API_KEY, "required, because several keys have had a bad day: " +
                String.join(", ", found.stream().map(BadDay::apiKey).toList()));
        }
        return found.get(0);
    }
}
