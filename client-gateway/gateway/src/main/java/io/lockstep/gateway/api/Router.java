package io.lockstep.gateway.api;

import io.lockstep.gateway.api.HttpCall.ErrorStyle;
import io.lockstep.gateway.cluster.Caller.Lane;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.Permission;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Maps a method and a path to a handler. Filled at start-up, then read-only. */
public final class Router
{
    /** Handles the requests of one route. */
    @FunctionalInterface
    public interface Handler
    {
        /**
         * An exception, whether thrown here or in a stage of the future, becomes the error response.
         *
         * @return completes once the handler has replied, or has passed the reply to a worker thread.
         */
        CompletableFuture<Void> handle(HttpCall call);
    }

    /**
     * A registered route.
     *
     * @param name the method and the path.
     * @param permission that the API key needs; null for a public route.
     * @param isSigned whether the request must be signed; otherwise the API key alone is enough.
     */
    record Route(String name, Permission permission, boolean isSigned, ErrorStyle errorStyle, Handler handler)
    {
        /** The route's label in metrics. */
        String kind()
        {
            return null == permission ? "open" : permission.name().toLowerCase(Locale.ROOT);
        }

        Lane lane()
        {
            if (null == permission || Permission.READ == permission)
            {
                return Lane.QUERY;
            }
            return switch (name)
            {
                case "GET /api/v1/admin/overview" -> Lane.ADMIN;
                case "POST /api/v3/order/test" -> Lane.QUERY;
                case "POST /api/v3/countdownCancelAll", "POST /api/v1/order/cancel" -> Lane.CANCEL;
                case "POST /api/v1/admin/trading-halt", "POST /api/v1/admin/instrument-status",
                    "POST /api/v1/admin/account-updates", "POST /api/v1/admin/closure",
                    "DELETE /api/v1/admin/api-keys" -> Lane.HALT;
                case "POST /api/v1/transfer_out", "POST /api/v1/user/transfer_out",
                    "POST /api/v1/withdraw_hold", "POST /api/v1/user/withdraw_hold",
                    "POST /api/v1/withdraw_settle", "POST /api/v1/user/withdraw_settle",
                    "POST /api/v1/withdraw_release", "POST /api/v1/user/withdraw_release",
                    "POST /api/v1/admin/withdrawals" -> Lane.PAYOUT;
                default -> Permission.ADMIN == permission ? Lane.ADMIN :
                    Permission.SUPPORT == permission ? Lane.QUERY :
                    name.startsWith("DELETE ") ? Lane.CANCEL : Lane.TRADE;
            };
        }
    }

    private static final String GET = "GET";
    private static final String HEAD = "HEAD";

    private final Map<String, Map<String, Route>> routes = new HashMap<>();

    /** Adapts a handler that waits for neither the cluster nor the read model. */
    public static Handler sync(final Consumer<HttpCall> handler)
    {
        return (call) ->
        {
            handler.accept(call);
            return completedFuture(null);
        };
    }

    /** Adds a public route. Paths match exactly. */
    public void open(final String method, final String path, final Handler handler)
    {
        add(method, path, new Route(method + ' ' + path, null, false, ErrorStyle.BINANCE, handler));
    }

    /** Adds a route that needs a signature. */
    public void signed(final String method, final String path, final Permission permission, final Handler handler)
    {
        if (Permission.SUPPORT == permission && !GET.equals(method))
        {
            throw new IllegalArgumentException("SUPPORT only reads, so it cannot be allowed " + method + ' ' + path);
        }
        add(method, path, new Route(method + ' ' + path, permission, true, ErrorStyle.BINANCE, handler));
    }

    /** Adds a route that needs an API key but no signature. */
    public void unsigned(final String method, final String path, final Permission permission, final Handler handler)
    {
        add(method, path, new Route(method + ' ' + path, permission, false, ErrorStyle.BINANCE, handler));
    }

    /** Adds a route of the legacy API, which needs a signature and has its own error format. */
    public void legacy(final String method, final String path, final Permission permission, final Handler handler)
    {
        add(method, path, new Route(method + ' ' + path, permission, true, ErrorStyle.LEGACY, handler));
    }

    Route find(final String method, final String path)
    {
        final Map<String, Route> byMethod = routes.get(path);
        if (null == byMethod)
        {
            throw ApiErrors.unsupported(404, "path: no such route");
        }
        // Every GET route also serves HEAD.
        final Route route = byMethod.get(HEAD.equals(method) ? GET : method);
        if (null == route)
        {
            throw ApiErrors.unsupported(405, "method: this path takes " + allowedMethods(path) + ", not " + method);
        }
        return route;
    }

    /** The method and path of each route. */
    List<String> names()
    {
        final List<String> names = new ArrayList<>();
        routes.forEach((path, byMethod) -> byMethod.keySet().forEach((method) -> names.add(method + ' ' + path)));
        return names;
    }

    /** The value of the {@code Allow} header. */
    String allowedMethods(final String path)
    {
        final Set<String> methods = new TreeSet<>(routes.getOrDefault(path, Map.of()).keySet());
        if (methods.contains(GET))
        {
            methods.add(HEAD);
        }
        return String.join(", ", methods);
    }

    private void add(final String method, final String path, final Route route)
    {
        if (null != routes.computeIfAbsent(path, (key) -> new HashMap<>()).put(method, route))
        {
            throw new IllegalStateException("two handlers for " + method + ' ' + path);
        }
    }
}
