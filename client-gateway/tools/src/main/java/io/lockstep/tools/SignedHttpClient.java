package io.lockstep.tools;

import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;

/**
 * A blocking HTTP client for the gateway. It adds the timestamp and the signature to a request's parameters, which the
 * caller has already percent-encoded. An {@link IOException} leaves the outcome of a request unknown. Thread-safe.
 */
public final class SignedHttpClient
{
    private static final String KEY_HEADER = "X-MBX-APIKEY";
    private static final String CONTENT_TYPE = "Content-Type";
    private static final String LOCKSTEP_ROUTES = "/api/v1/";
    private static final JsonFactory JSON = JsonFactories.builder().build();

    private final URI url;
    private final Duration responseTimeout;
    private final Resend resend;
    private final HttpClient client;

    /** The policy for a connection that breaks before the response. A timeout never causes a resend. */
    public enum Resend
    {
        /** Throw. The JDK's client may still repeat a GET. */
        NEVER,
        /** Send the same signed bytes once more, because the server may have closed an idle connection. */
        ONCE
    }

    /** The status and body of a response, whether it is a success or an error. */
    public record Response(int status, String body)
    {
        public boolean isOk()
        {
            return 200 == status;
        }

        /**
         * Returns the scalar fields of the JSON body as text, from all depths. The last field of a name wins.
         *
         * @throws IOException if the body is not JSON.
         */
        public Map<String, String> fields() throws IOException
        {
            final Map<String, String> fields = new HashMap<>();
            try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body))
            {
                for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
                {
                    if (token.isScalarValue() && null != parser.currentName())
                    {
                        fields.put(parser.currentName(), parser.getString());
                    }
                }
            }
            catch (final JacksonException ex)
            {
                throw JsonErrors.checked(ex);
            }
            return fields;
        }
    }

    /** Creates a client that uses one timeout for connecting and for responses, and never resends. */
    public SignedHttpClient(final URI url, final Duration timeout)
    {
        this(url, timeout, timeout, Resend.NEVER);
    }

    /** @param url scheme, host and port of the gateway. */
    public SignedHttpClient(
        final URI url, final Duration connectTimeout, final Duration responseTimeout, final Resend resend)
    {
        this(url, connectTimeout, responseTimeout, resend, null);
    }

    /** @param tls decides which certificate the gateway may have; null for this JVM's default. */
    public SignedHttpClient(
        final URI url, final Duration connectTimeout, final Duration responseTimeout, final Resend resend,
        final SSLContext tls)
    {
        this.url = url;
        this.responseTimeout = responseTimeout;
        this.resend = resend;
        final HttpClient.Builder builder =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
        client = (null == tls ? builder : builder.sslContext(tls)).build();
    }

    /** Closes the connections, and aborts the requests in flight. */
    public void shutdown()
    {
        client.shutdownNow();
    }

    /** Sends an unsigned GET. The query may be empty. */
    public Response get(final String path, final String query) throws IOException
    {
        return exchange(request(path, query).GET());
    }

    /**
     * Sends a signed request with its parameters in the query. Lockstep's own routes get a route signature; Binance's
     * routes are signed as Binance's clients sign them.
     *
     * @param json the body; empty for none.
     */
    public Response send(
        final ApiKey key, final String method, final String path, final String params, final String json)
        throws IOException
    {
        final RequestSigner signer = new RequestSigner(key);
        final String query = withTimestamp(params);
        final String signature = path.startsWith(LOCKSTEP_ROUTES) ?
            "&routeSignature=" + signer.routeSignature(method, path, query, json) :
            "&signature=" + signer.signature(query + json);
        final HttpRequest.Builder request = request(path, query + signature).header(KEY_HEADER, key.name());
        return exchange(json.isEmpty() ? request.method(method, HttpRequest.BodyPublishers.noBody()) :
            request.header(CONTENT_TYPE, "application/json").method(method, HttpRequest.BodyPublishers.ofString(json)));
    }

    /** Sends a POST with its parameters and a route signature in a form body. */
    public Response postForm(final ApiKey key, final String path, final String params) throws IOException
    {
        final String form = withTimestamp(params);
        final String signature = new RequestSigner(key).routeSignature("POST", path, "", form);
        return exchange(request(path, "")
            .header(KEY_HEADER, key.name())
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form + "&routeSignature=" + signature)));
    }

    private static String withTimestamp(final String params)
    {
        return params + (params.isEmpty() ? "" : "&") + "timestamp=" + System.currentTimeMillis();
    }

    private HttpRequest.Builder request(final String path, final String query)
    {
        return HttpRequest.newBuilder(url.resolve(query.isEmpty() ? path : path + '?' + query))
            .timeout(responseTimeout);
    }

    private Response exchange(final HttpRequest.Builder builder) throws IOException
    {
        final HttpRequest request = builder.build();
        try
        {
            return exchangeOnce(request);
        }
        catch (final IOException ex)
        {
            if (Resend.NEVER == resend || ex instanceof HttpTimeoutException || Thread.currentThread().isInterrupted())
            {
                throw ex;
            }
            return exchangeOnce(request);
        }
    }

    private Response exchangeOnce(final HttpRequest request) throws IOException
    {
        try
        {
            final HttpResponse<String> response =
                client.send(request, HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
            return new Response(response.statusCode(), response.body());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ex);
        }
    }
}
