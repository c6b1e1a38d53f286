package io.lockstep.gateway.security;

import io.lockstep.gateway.error.ApiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.lockstep.gateway.security.TestReplica.MAX_AGE_NS;
import static io.lockstep.gateway.security.TestReplica.SEALER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ApiKeyStoreTest
{
    private static final ApiKey ALICE = new ApiKey("alice", "s", 7, Set.of(Permission.READ));

    @TempDir
    private Path directory;
    private final TestReplica replica = new TestReplica();
    private long nowMs;

    @Test
    void shouldDoubtTheFileOfAGatewayThatWasCutOffBelowLevel7() throws IOException
    {
        final ApiKeyStore store =
            new ApiKeyStore(ApiKeyFile.load(directory.resolve("keys")), SEALER, replica, MAX_AGE_NS);
        assertEquals(ApiKeyStore.NOT_RECONCILED, store.whyStale());
        store.onReconciled();

        replica.ageNs = TimeUnit.SECONDS.toNanos(10);
        assertNull(store.whyStale());
        replica.ageNs = TimeUnit.SECONDS.toNanos(11);
        assertEquals(
            "the cluster last confirmed the API keys 11000 ms ago; api.keys.max.age.ms is 10000", store.whyStale());
    }

    @Test
    void shouldAcceptNoKeyBeforeTheClusterHasConfirmedThatItStoresKeys() throws IOException
    {
        final ApiKeyStore store = replica.store(directory);
        replica.ageNs = KeyReplica.NEVER_CONFIRMED;
        assertTrue(store.whyStale().contains("have not been read"));
        replica.ageNs = 0;
        assertTrue(store.whyStale().contains("feature level 7"));
        store.onClusterHasKeys();
        assertNull(store.whyStale());
    }

    @Test
    void shouldVoidAKeyAndCloseItsListenKeyOnlyWhenTheyChange() throws IOException
    {
        final ApiKeyStore store = replica.store(directory);
        final List<Object> ended = new ArrayList<>();
        store.whenVoid(ended::add);
        final ListenKeyRegistry listenKeys = new ListenKeyRegistry(() -> nowMs, store);
        listenKeys.whenClosed(ended::add);
        replica.importKey(ALICE);
        final ApiKey used = store.find("alice");
        replica.put(ALICE, SEALER, 2, "", 5);
        replica.listen(ALICE.digest(), 6, TimeUnit.MILLISECONDS.toNanos(9));
        replica.listen(ALICE.digest(), 6, TimeUnit.MILLISECONDS.toNanos(10));
        final String listenKey = store.listenKeyOf(ALICE);

        assertSame(used, store.find("alice"));
        assertEquals(List.of(), ended);
        assertSame(used, listenKeys.ownerOf(listenKey));
        assertNull(listenKeys.ownerOf(listenKey.substring(0, 63) + (listenKey.endsWith("0") ? '1' : '0')));
        nowMs = 9;
        assertEquals(7, listenKeys.accountOf(listenKey));
        nowMs = 10;
        assertEquals(ApiKey.NO_ACCOUNT, listenKeys.accountOf(listenKey));

        replica.revoke(ALICE.digest());
        assertEquals(List.of(used, listenKey), ended);
        assertNull(store.find("alice"));
        assertNull(listenKeys.ownerOf(listenKey));
        replica.ageNs = MAX_AGE_NS + 1;
        assertThrows(ApiException.class, listenKeys::requireFresh);
    }

    @Test
    void shouldUseItsFileForAnUnreadableKeyOnlyAsThatWasImported() throws IOException
    {
        final KeySealer foreign = new KeySealer(List.of(new byte[1]));
        final ApiKeyFile file = TestReplica.write(
            directory.resolve("keys"), "key.alice.secret=s\nkey.alice.account=7\nkey.alice.permissions=READ\n");
        final ApiKeyStore store = new ApiKeyStore(file, SEALER, replica, MAX_AGE_NS);
        replica.put(ALICE, foreign, 1, "", 5);
        assertSame(file.find("alice"), store.find("alice"));
        assertEquals(List.of(file.find("alice")), store.all(-1));
        assertFalse(store.canOpen(ALICE.digest()));

        replica.put(new ApiKey("alice", "s", 8, ALICE.permissions()), foreign, 1, "", 5);
        assertNull(store.find("alice"));
        replica.put(new ApiKey("alice", "s", 7, Set.of(Permission.TRADE)), foreign, 1, "", 5);
        assertNull(store.find("alice"));
        replica.put(ALICE, foreign, 2, "", 5);
        assertNull(store.find("alice"));
        assertEquals(List.of(), store.all(-1));
        assertEquals(503, assertThrows(ApiException.class, () -> store.requireReadable(ALICE.digest())).httpStatus());

        replica.importKey(ALICE);
        assertTrue(store.canOpen(ALICE.digest()));
        store.requireReadable(ALICE.digest());
        replica.revoke(ALICE.digest());
        store.requireReadable(ALICE.digest());
    }

    @Test
    void shouldListOnlyTheValidKeysOfAnAccountInPages() throws IOException
    {
        final ApiKeyStore store = replica.store(directory);
        final List<ApiKey> keys = IntStream.range(0, 6).mapToObj((i) -> new ApiKey("k" + i, "s", i % 2, Set.of()))
            .sorted(Comparator.comparingLong((key) -> key.digest().rank())).toList();
        keys.forEach(replica::importKey);
        replica.importKey(ALICE);
        replica.revoke(ALICE.digest());

        assertEquals(List.of("k0", "k2", "k4"), names(store.all(0)));
        assertEquals(names(keys.subList(1, 4)), names(store.page(-1, keys.get(1).digest().rank(), 3)));
        assertEquals(names(keys.subList(4, 6)), names(store.page(-1, keys.get(4).digest().rank(), 3)));

        final byte[] damaged = store.sealed(keys.get(1).digest()).sealed();
        damaged[damaged.length - 1] ^= 1;
        assertEquals(names(List.of(keys.get(0), keys.get(2), keys.get(3))), names(store.page(-1, 0, 3)));
    }

    @Test
    void shouldFindARotatedKeyBeforeItHasBeenToldOfTheRotation() throws IOException
    {
        final ApiKeyStore store = replica.store(directory);
        replica.importKey(ALICE);
        assertEquals("s", store.find("alice").credential().text());
        replica.listenToKeys(null);
        replica.put(ALICE.with(Credential.ofSecret("t")), SEALER, 2, "", 5);

        assertEquals("t", store.find("alice").credential().text());
    }

    @Test
    void shouldListAndVoidTheKeysOfAFileWithoutACluster() throws IOException
    {
        final ApiKeyStore store = ApiKeyStore.of(TestReplica.write(
            directory.resolve("keys"), "key.a.secret=s\nkey.b.secret=s\nkey.b.account=7\n"));
        final List<ApiKey> voided = new ArrayList<>();
        store.whenVoid(voided::add);

        assertNull(store.whyStale());
        assertEquals(List.of(List.of("a"), List.of("b")), List.of(names(store.all(0)), names(store.all(7))));
        store.file().revoke("a");
        assertEquals(List.of("a"), names(voided));
    }

    private static List<String> names(final List<ApiKey> keys)
    {
        return keys.stream().map(ApiKey::key).toList();
    }
}
