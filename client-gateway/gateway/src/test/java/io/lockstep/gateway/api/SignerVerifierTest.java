package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.http.ConnectionUpgrade;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.TestReplica;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A gateway with stale keys serves a halt only if the cluster vouches for the key. The handler answers 418. */
class SignerVerifierTest
{
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @ParameterizedTest
    @CsvSource({
        "trading-halt, true, UNKNOWN_LISTEN_KEY, 418, true",
        "trading-halt, false, UNKNOWN_LISTEN_KEY, 418, true",
        "trading-halt, true, UNKNOWN_API_KEY, 401, true",
        "trading-halt, false, UNKNOWN_API_KEY, 503, false",
        "trading-halt, true, API_KEY_CHANGED, 503, true",
        "trading-halt, true, UNKNOWN_MESSAGE, 503, true",
        "trading-halt, false, UNKNOWN_MESSAGE, 418, false",
        "trading-resume, true, UNKNOWN_LISTEN_KEY, 503, true"})
    void shouldAskTheCluster(
        final String route,
        final boolean isImported,
        final RejectCode answer,
        final int status,
        final boolean isReplicated,
        @TempDir final Path directory) throws IOException, InterruptedException
    {
        final TestReplica replica = new TestReplica();
        final ApiKeyStore keys = new ApiKeyStore(
            TestReplica.write(directory.resolve("keys"), "key.admin.secret=s\nkey.admin.permissions=ADMIN\n"),
            TestReplica.SEALER, replica, TestReplica.MAX_AGE_NS);
        if (isImported)
        {
            replica.importKey(new ApiKey("admin", "s", 0, Set.of(Permission.ADMIN)));
        }
        replica.ageNs = TestReplica.MAX_AGE_NS + 1;
        final String path = "/api/v1/admin/" + route;
        final Router router = new Router();
        router.signed("POST", path, Permission.ADMIN,
            (call) -> CompletableFuture.failedFuture(new ApiException(418, 0, "handled", null, null)));
        final FakeCluster cluster = new FakeCluster();
        final ApiRequestFilter filter = new ApiRequestFilter(
            router, keys, new SignerVerifier(new ClusterFacade(cluster), keys),
            new RequestRateLimiter(RateLimits.UNLIMITED, () -> 0, cluster::orderRates), () -> false,
            () -> System.currentTimeMillis() * 1_000);
        try (cluster; HttpServer server = new HttpServer(
            "127.0.0.1", 0, 1, new ConnectionLimits(4, 0, 1_024), filter, null, ConnectionUpgrade.NONE))
        {
            cluster.answer = (command) -> new Outcome(
                Outcome.Kind.REJECTED, answer, null, 0, 0, null, List.of(), 0, 0, false, 0, 0, 0, false, null,
                0, PayoutState.NONE);
            final String query = HttpFixture.withTime("recvWindow=60000");
            final HttpResponse<String> response = CLIENT.send(HttpRequest.newBuilder()
                .uri(URI.create("http://127.0.0.1:" + server.port() + path + '?' + query + "&signature=" +
                HttpFixture.sign(query, new NewKey("admin", "s"))))
                .header("X-MBX-APIKEY", "admin").POST(HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.ofString());

            assertEquals(status, response.statusCode(), response.body());
            assertEquals(503 == status && !cluster.commands.isEmpty(), response.body().contains(answer.name()));
            assertEquals(isReplicated, filter.isClusterAtLevel7());
        }
    }
}
