package io.lockstep.gateway.http;

import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.cluster.Requester.Lane;
import io.lockstep.gateway.http.HttpCall.ErrorStyle;
import io.lockstep.gateway.security.Permission;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Which handler answers which method and path. Filled at start, then only read. */
public final class Router
{
    /** Answers a request, then or later. */
    @FunctionalInterface
    public interface Handler
    {
        /**
         * Answer.
         *
         * @param call to reply to; an exception thrown here becomes the reply.
         */
        void handle(HttpCall call);
    }

    /**
     * One route.
     *
     * @param name       method and path.
     * @param permission that the key needs; null for a route that is open to all.
     * @param isSigned   whether the request must be signed; else the name of the key is enough.
     * @param errorStyle of its errors.
     * @param handler    that answers.
     */
    record Route(String name, Permission permission, boolean isSigned, ErrorStyle errorStyle, Handler handler)
    {
        /** What it needs, for metrics. */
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
                case "POST /api/v3/order/test" -> Lane.QUERY;
                case "POST /api/v3/countdownCancelAll", "POST /api/v1/order/cancel" -> Lane.CANCEL;
                case "POST /api/v1/admin/trading-halt", "POST /api/v1/admin/instrument-status",
                    "POST /api/v1/admin/account-updates" -> Lane.HALT;
                default -> Permission.ADMIN == permission ? Lane.ADMIN :
                    name.startsWith("DELETE ") ? Lane.CANCEL : Lane.TRADE;
            };
        }
    }

    private static final String GET = "GET";
    private static final String HEAD = "HEAD";

    private final Map<String, Map<String, Route>> routes = new HashMap<>();

    /**
     * A route that is open to all.
     *
     * @param method  of the request.
     * @param path    of the request, exact.
     * @param handler that answers.
     */
    public void open(final String method, final String path, final Handler handler)
    {
        add(method, path, new Route(method + ' ' + path, null, false, ErrorStyle.DIALECT, handler));
    }

    /**
     * A route of the dialect that must be signed.
     *
     * @param method     of the request.
     * @param path       of the request, exact.
     * @param permission that the key needs.
     * @param handler    that answers.
     */
    public void signed(final String method, final String path, final Permission permission, final Handler handler)
    {
        add(method, path, new Route(method + ' ' + path, permission, true, ErrorStyle.DIALECT, handler));
    }

    /**
     * A route of the dialect that needs a key but no signature.
     *
     * @param method     of the request.
     * @param path       of the request, exact.
     * @param permission that the key needs.
     * @param handler    that answers.
     */
    public void unsigned(final String method, final String path, final Permission permission, final Handler handler)
    {
        add(method, path, new Route(method + ' ' + path, permission, false, ErrorStyle.DIALECT, handler));
    }

    /**
     * A route of the ancestor, which must be signed now.
     *
     * @param method     of the request.
     * @param path       of the request, exact.
     * @param permission that the key needs.
     * @param handler    that answers.
     */
    public void ancestor(final String method, final String path, final Permission permission, final Handler handler)
    {
        add(method, path, new Route(method + ' ' + path, permission, true, ErrorStyle.ANCESTOR, handler));
    }

    Route find(final String method, final String path)
    {
        final Map<String, Route> byMethod = routes.get(path);
        if (null == byMethod)
        {
            throw ApiErrors.unsupported(404, "path: no such route");
        }
        // Whoever may GET may look at the head of the answer alone.
        final Route route = byMethod.get(HEAD.equals(method) ? GET : method);
        if (null == route)
        {
            throw ApiErrors.unsupported(405, "method: this path takes " + allowedMethods(path) + ", not " + method);
        }
        return route;
    }

    /** Method and path of each. */
    List<String> names()
    {
        final List<String> names = new ArrayList<>();
        routes.forEach((path, byMethod) -> byMethod.keySet().forEach((method) -> names.add(method + ' ' + path)));
        return names;
    }

    /** For the header Allow. */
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
