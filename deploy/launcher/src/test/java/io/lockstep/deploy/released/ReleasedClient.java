package io.lockstep.deploy.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lockstep.deploy.demo.HttpApi;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.locks.LockSupport;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** An HTTP client as it was written for a release. Unless told otherwise, it signs the query alone, on every route. */
final class ReleasedClient
{
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
    private static final long NOT_NOW = -1001;
    private static final long UNKNOWN_OUTCOME = -1007;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Instance instance;
    private final int gatewayPort;

    ReleasedClient(final Instance instance)
    {
        this.instance = instance;
        gatewayPort = instance.settings().ports().gateway();
    }

    Object get(final String who, final String path, final String query) throws Exception
    {
        return ask(who, "GET", path, query).body();
    }

    Object post(final String who, final String path, final String query) throws Exception
    {
        return ask(who, "POST", path, query).body();
    }

    Object nodeStatus(final int node) throws Exception
    {
        return status(instance.settings().ports().nodeHttp(node));
    }

    Object status(final int port) throws Exception
    {
        return send(HttpRequest.newBuilder(uri(port, "/status"))).body();
    }

    long featureLevel() throws Exception
    {
        return Json.number(Json.asObject(nodeStatus(0)).get("featureLevel"));
    }

    /** The test's timeout ends the wait. */
    void awaitFeatureLevel(final int level) throws Exception
    {
        while (level != featureLevel())
        {
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
    }

    HttpApi.Reply ask(final String who, final String method, final String path, final String query) throws Exception
    {
        return ask(who, "query", method, path, query);
    }

    /**
     * Asks again while the gateway or its store catches up. While an outcome is unknown, as it is until the standby has
     * acknowledged a withdrawal, it resends the same bytes.
     *
     * @param who names a key file; null sends no key.
     * @param signs "query" or "route"; null sends no signature.
     */
    HttpApi.Reply ask(final String who, final String signs, final String method, final String path, final String query)
        throws Exception
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        HttpRequest.Builder request = request(who, signs, method, path, query);
        while (true)
        {
            final HttpApi.Reply reply = send(request.method(method, HttpRequest.BodyPublishers.noBody()));
            final long code = 503 == reply.code() ? Json.number(reply.json().get("code")) : 0;
            if (NOT_NOW == code)
            {
                request = request(who, signs, method, path, query);
            }
            else if (UNKNOWN_OUTCOME != code)
            {
                return reply;
            }
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new CommandFailure(path + " is not served: " + reply);
            }
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
    }

    private HttpRequest.Builder request(
        final String who, final String signs, final String method, final String path, final String query)
        throws Exception
    {
        if (null == who)
        {
            return HttpRequest.newBuilder(uri(gatewayPort, path + '?' + query));
        }
        final HttpApi.Key key = HttpApi.Key.read(
            Files.exists(fixture(who + ".key")) ? fixture(who + ".key") : instance.apiKeyFile(who));
        final String timed =
            query + (query.isEmpty() ? "" : "&") + "recvWindow=60000&timestamp=" + System.currentTimeMillis();
        final String signed = null == signs ? query : "query".equals(signs) ?
            timed + "&signature=" + sign(key.secret(), timed) :
            timed + "&routeSignature=" +
            sign(key.secret(), String.join("\n", "lockstep-route", method, path, timed, ""));
        return HttpRequest.newBuilder(uri(gatewayPort, path + '?' + signed)).header("X-MBX-APIKEY", key.name());
    }

    private HttpApi.Reply send(final HttpRequest.Builder request) throws IOException, InterruptedException
    {
        final HttpResponse<String> response =
            http.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        return new HttpApi.Reply(response.statusCode(), Json.parse(response.body()));
    }

    /** In place of its secret, an Ed25519 or RSA key names the file of its private key. */
    private String sign(final String secret, final String text) throws GeneralSecurityException, IOException
    {
        if (!secret.endsWith(".pem"))
        {
            final Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
        }
        final byte[] der = Base64.getMimeDecoder().decode(Files.readString(fixture(secret)).replaceAll("--.*--", ""));
        final boolean isRsa = secret.contains("rsa");
        final Signature signer = Signature.getInstance(isRsa ? "SHA256withRSA" : "Ed25519");
        signer.initSign(
            KeyFactory.getInstance(isRsa ? "RSA" : "Ed25519").generatePrivate(new PKCS8EncodedKeySpec(der)));
        signer.update(text.getBytes(UTF_8));
        return URLEncoder.encode(Base64.getEncoder().encodeToString(signer.sign()), UTF_8);
    }

    private Path fixture(final String name)
    {
        return instance.apiKeysFile().resolveSibling("fixture").resolve(name);
    }

    private static URI uri(final int port, final String target)
    {
        return URI.create("http://127.0.0.1:" + port + target);
    }
}
