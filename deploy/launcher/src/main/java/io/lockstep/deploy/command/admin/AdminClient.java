package io.lockstep.deploy.command.admin;

import io.lockstep.deploy.cluster.GatewayAddress;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.SignedHttpClient;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpConnectTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;

/** Sends the signed requests of one {@code admin} command, and classifies their failures. */
final class AdminClient
{
    /** Long enough for a loaded machine. Copies of a request are idempotent. */
    private static final Duration RECV_WINDOW = Duration.ofSeconds(20);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(40);
    private static final int MAX_PAGE = 1_000;
    /** The gateway's codes: the request was not sent; the route is unknown; an id is not valid. */
    private static final Long BUSY = -1001L;
    private static final Long UNSUPPORTED = -1020L;
    private static final Long INVALID = -1130L;

    private final URI url;
    private final ApiKey key;
    private final SignedHttpClient http;

    /** A request that has failed, or whose outcome is unknown. */
    static final class Failure extends Exception
    {
        private static final long serialVersionUID = 1L;

        final int exitCode;
        /** The gateway's error object, or null if there is none. */
        final transient Object body;

        Failure(final int exitCode, final String message, final Object body)
        {
            super(message);
            this.exitCode = exitCode;
            this.body = body;
        }
    }

    AdminClient(final GatewayAddress gateway, final ApiKey key)
    {
        this.url = gateway.uri();
        this.key = key;
        this.http = new SignedHttpClient(
            url, CONNECT_TIMEOUT, RESPONSE_TIMEOUT, SignedHttpClient.Resend.NEVER, gateway.tls());
    }

    /** Follows a route's cursors until it has so many items or all. Returns them as one page. */
    Map<String, Object> pages(final String path, final Map<String, String> parameters, final long limit) throws Failure
    {
        final Map<String, String> query = new LinkedHashMap<>(parameters);
        final List<Object> items = new ArrayList<>();
        final Set<String> notes = new LinkedHashSet<>();
        final Map<String, Object> page = new LinkedHashMap<>();
        do
        {
            query.put("limit", Long.toString(Math.min(MAX_PAGE, limit - items.size())));
            page.putAll(Json.asObject(send("GET", path, query)));
            items.addAll((List<?>)page.get("items"));
            if (null != page.get("incomplete"))
            {
                notes.add(page.get("incomplete").toString());
            }
            query.put("cursor", (String)page.get("next"));
        }
        while (null != page.get("next") && items.size() < limit);
        page.put("items", items);
        page.put("incomplete", notes.isEmpty() ? null : String.join("; ", notes));

        return page;
    }

    boolean hasStrictStaffKeys() throws Failure
    {
        try
        {
            return Boolean.TRUE.equals(
                Json.asObject(send("GET", "/api/v1/admin/site", Map.of())).get("strictStaffKeys"));
        }
        catch (final Failure ex)
        {
            // A gateway of release 0.6.0 lacks the route.
            if (null != ex.body && UNSUPPORTED.equals(Json.asObject(ex.body).get("code")))
            {
                return false;
            }
            throw ex;
        }
    }

    /** Returns the response as {@link Json#parse} does. */
    Object send(final String method, final String path, final Map<String, String> parameters) throws Failure
    {
        final Map<String, String> all = new LinkedHashMap<>(parameters);
        all.putIfAbsent("recvWindow", Long.toString(RECV_WINDOW.toMillis()));
        final String query = all.entrySet().stream()
            .map((parameter) -> encode(parameter.getKey()) + '=' + encode(parameter.getValue()))
            .collect(Collectors.joining("&"));
        final boolean isChange = !"GET".equals(method);
        try
        {
            return read(http.send(key, method, path, query, ""), isChange);
        }
        catch (final ConnectException | HttpConnectTimeoutException ex)
        {
            throw new Failure(AdminCommand.FAILED, "no gateway answers at " + url, null);
        }
        catch (final SSLHandshakeException ex)
        {
            throw new Failure(AdminCommand.FAILED, "no TLS connection to " + url + ": " + ex.getMessage(), null);
        }
        catch (final IOException ex)
        {
            throw unanswered(isChange, "no response from " + url + ": " + ex.getMessage(), null);
        }
    }

    private static String encode(final String text)
    {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private Object read(final SignedHttpClient.Response response, final boolean isChange) throws Failure
    {
        final Object body;
        try
        {
            body = Json.parse(response.body());
        }
        catch (final IllegalArgumentException ex)
        {
            // A response without JSON may be the error page of a proxy, which may have forwarded the request. The
            // outcome is therefore unknown.
            throw unanswered(isChange, url + " answered with status " + response.status() + " and no JSON", null);
        }
        if (response.isOk())
        {
            return body;
        }
        final Map<String, Object> error = Json.asObject(body);
        final Object reject = error.get("reject");
        final String message = error.getOrDefault("detail", error.getOrDefault("msg", "status " + response.status())) +
            (null == reject ? "" : " (" + reject + ")");
        if (response.status() >= 500 && !BUSY.equals(error.get("code")))
        {
            throw unanswered(isChange, message, body);
        }
        throw new Failure(
            "APPROVAL_REQUIRED".equals(reject) ? AdminCommand.AWAITS_APPROVAL :
            404 == response.status() && INVALID.equals(error.get("code")) ? AdminCommand.NOT_FOUND :
            AdminCommand.FAILED, message, body);
    }

    private static Failure unanswered(final boolean isChange, final String message, final Object body)
    {
        return isChange ?
            new Failure(AdminCommand.OUTCOME_UNKNOWN, "the change may or may not be made: " + message, body) :
            new Failure(AdminCommand.FAILED, message, body);
    }
}
