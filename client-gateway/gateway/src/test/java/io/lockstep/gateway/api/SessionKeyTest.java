package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.Credential;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.gateway.security.TestReplica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The checks of a session's key, each alone: a TRADE-only session reads no account, so no watcher closes it. */
class SessionKeyTest
{
    private static final ApiKey TRADER = new ApiKey("trader", "s", 1001, Set.of(Permission.TRADE));
    private static final ApiKey READER = new ApiKey("reader", "s", 1001, Set.of(Permission.READ));
    private static final int HANDLED = 418;

    private final TestReplica replica = new TestReplica();
    private ApiRequestFilter gate;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        final ApiKeyStore keys = replica.store(directory);
        replica.importKey(TRADER);
        replica.importKey(READER);
        final Router router = new Router();
        router.signed("POST", "/api/v3/order", Permission.TRADE, (call) ->
        {
            throw new ApiException(HANDLED, 0, "handled", null, null);
        });
        gate = new ApiRequestFilter(router, keys, () -> 0);
    }

    private ApiKey logOn(final ApiKey key)
    {
        final byte[] text = {'a'};
        final String signature = HexFormat.of().formatHex(key.sign(new SignedPayload(text, new byte[0], null)));
        return gate.prove(key.key(), new SignedPayload(text, new byte[0], signature), null);
    }

    private int statusOfFixOrder(final ApiKey key)
    {
        final CompletableFuture<CallResult> result = new CompletableFuture<>();
        gate.dispatch(
            new ApiRequestFilter.SessionRequest("POST", "/api/v3/order", new Params(), key, null, "1", 1, false),
            result::complete);
        return ((CallResult.Failed)result.join()).error().httpStatus();
    }

    @Test
    void shouldRejectALogonAndALoggedOnSessionWhileTheKeysAreStale()
    {
        final ApiKey session = logOn(TRADER);
        replica.ageNs = TestReplica.MAX_AGE_NS + 1;

        assertEquals(503, assertThrows(ApiException.class, () -> logOn(TRADER)).httpStatus());
        assertEquals(503, assertThrows(ApiException.class, () -> gate.current(session)).httpStatus());
        assertEquals(503, statusOfFixOrder(session));
        replica.ageNs = 0;
        assertSame(session, gate.current(session));
    }

    @Test
    void shouldRejectALogonAndALoggedOnSessionWhileTheKeysAreLocked()
    {
        final ApiKey session = logOn(TRADER);
        replica.sealedKeys().areLocked(true);

        assertEquals(-1001, assertThrows(ApiException.class, () -> logOn(TRADER)).code());
        assertEquals(503, statusOfFixOrder(session));
    }

    @Test
    void shouldCheckTheKeyAndItsPermissionForEachFixRequest()
    {
        final ApiKey session = logOn(TRADER);
        assertEquals(HANDLED, statusOfFixOrder(session));
        assertEquals(401, statusOfFixOrder(logOn(READER)));

        final ApiKey rotated = TRADER.with(Credential.ofSecret("t"));
        replica.put(rotated, TestReplica.SEALER, 2, "admin", 2);
        assertEquals(401, statusOfFixOrder(session));
        final ApiKey next = logOn(rotated);
        replica.revoke(TRADER.digest());
        assertEquals(401, statusOfFixOrder(next));
    }

    @Test
    void shouldRejectALogonThatAnotherSecretHasSigned()
    {
        final ApiKey other = TRADER.with(Credential.ofSecret("t"));
        assertEquals(-1022, assertThrows(ApiException.class, () -> logOn(other)).code());
    }

    @Test
    void shouldTellASessionThatItsKeyIsRevoked()
    {
        final List<ApiKey> voided = new ArrayList<>();
        gate.whenVoid(voided::add);
        final ApiKey session = logOn(TRADER);
        replica.revoke(TRADER.digest());

        assertEquals(List.of(session), voided);
    }
}
