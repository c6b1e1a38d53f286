package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import org.junit.jupiter.api.Test;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeySealerTest
{
    private static final byte[] OLD = {1};
    private static final byte[] NEW = {2};
    private static final KeyOptions OPTIONS =
        new KeyOptions(AddressAllowList.of(List.of("10.0.0.0/8", "::1")), Dialect.BINANCE, true);
    private static final ApiKey KEY = new ApiKey(
        "alice", Credential.ofSecret("s\u00e9cret"), 1001, EnumSet.of(Permission.READ, Permission.TRADE), OPTIONS);

    private final KeySealer sealer = new KeySealer(List.of(OLD));

    private static SealedKey stored(final ApiKey key, final byte[] sealed)
    {
        return new SealedKey(key.digest(), key.accountId(), 1, key.permissionBits(), sealed, "", 0, 0, 0);
    }

    /** These bytes are in logs and backups for good. */
    @Test
    void shouldOpenTheFirstFormat()
    {
        final ApiKey key = sealer.open(stored(KEY, HexFormat.of().parseHex(
            "013fdfa1cb01dad4496916a39b29d3d3dca6b4891798edb4ff5d370e61b6a40f1857d2" +
            "fb808ace03ad3b2ab9b766d389581e54b9d0361163435a6f551cd26fad82ecc823bc")));

        assertEquals("alice s\u00e9cret 10.0.0.0/8,::1 BINANCE true", String.join(
            " ", key.key(), key.credential().text(), key.addresses().toString(), key.dialect().name(),
            "" + key.requiresRouteSignature()));
        assertEquals(
            "[READ, TRADE, CASHIER, ADMIN, SUPPORT]", ApiKey.permissionsOf(31).toString(), "bits 1, 2, 4, 8, 16");
    }

    @Test
    void shouldSealAPublicKey() throws GeneralSecurityException
    {
        for (final String type : List.of("Ed25519", "RSA"))
        {
            final String pem = Base64.getEncoder()
                .encodeToString(KeyPairGenerator.getInstance(type).generateKeyPair().getPublic().getEncoded());
            final ApiKey key = KEY.with(Credential.ofPublicKey(pem));
            final byte[] sealed = sealer.seal(key);

            assertTrue(sealed.length <= KeySealer.MAX_SEALED_LENGTH);
            assertEquals(pem, sealer.open(stored(key, sealed)).credential().text());
        }
    }

    @Test
    void shouldNotOpenBytesThatWereChangedOrMovedToAnotherKey()
    {
        final byte[] sealed = sealer.seal(KEY);
        for (int i = 0; i < sealed.length; i++)
        {
            final byte[] changed = sealed.clone();
            changed[i] ^= 1;
            assertNull(sealer.open(stored(KEY, changed)), "byte " + i);
        }
        assertNull(sealer.open(stored(new ApiKey("bob", "s", 1001, KEY.permissions()), sealed)));
        assertNull(sealer.open(stored(new ApiKey("alice", "s", 1002, KEY.permissions()), sealed)));
        assertNull(sealer.open(stored(new ApiKey("alice", "s", 1001, Set.of(Permission.ADMIN)), sealed)));
    }

    @Test
    void shouldSealWithTheFirstKeyAndOpenWithAny()
    {
        final KeySealer both = new KeySealer(List.of(NEW, OLD));
        final SealedKey old = stored(KEY, sealer.seal(KEY));
        final SealedKey resealed = stored(KEY, both.seal(both.open(old)));

        assertTrue(both.needsResealing(old));
        assertFalse(both.needsResealing(resealed));
        assertNull(sealer.open(resealed));
        assertTrue(KEY.isSameAs(new KeySealer(List.of(NEW)).open(resealed)));
    }

    @Test
    void shouldFitAKeyThatFillsTheClustersField()
    {
        final int room = KeySealer.MAX_SEALED_LENGTH - sealer.seal(KEY.with(Credential.ofSecret("s"))).length;

        assertTrue(sealer.fits(KEY.with(Credential.ofSecret("s".repeat(room + 1)))));
        assertFalse(sealer.fits(KEY.with(Credential.ofSecret("s".repeat(room + 2)))));
    }

    @Test
    void shouldNeverRepeatANonce()
    {
        assertNotEquals(HexFormat.of().formatHex(sealer.seal(KEY)), HexFormat.of().formatHex(sealer.seal(KEY)));
    }

    @Test
    void shouldDeriveListenKeysAndApiKeysFromTheSealingKey()
    {
        final KeySealer other = new KeySealer(List.of(NEW));

        assertNotEquals(listenKey(sealer, 6), listenKey(other, 6));
        assertNotEquals(listenKey(sealer, 6), listenKey(sealer, 7));
        assertEquals(listenKey(sealer, 6), listenKey(new KeySealer(List.of(OLD)), 6));
        assertNull(listenKey(sealer, 0));
        assertNotEquals(sealer.apiKeyFor(1, 2), other.apiKeyFor(1, 2));
        assertNotEquals(sealer.apiKeyFor(1, 2), sealer.apiKeyFor(1, 3));
    }

    private static String listenKey(final KeySealer sealer, final long openedTimeNs)
    {
        return sealer.listenKeyOf(new SealedKey(KEY.digest(), 1001, 1, 3, sealer.seal(KEY), "", 0, openedTimeNs, 9));
    }

    @Test
    void shouldHideAKeyWithAWithdrawnPermissionFromRelease060AndKeepItsName()
    {
        final ApiKey key = new ApiKey("alice", "s", 1, EnumSet.allOf(Permission.class));
        final byte[] sealed = sealer.seal(key.limitedTo(Set.of(Permission.ADMIN)));
        final ApiKey opened = sealer.open(stored(key, sealed));

        assertEquals(Set.of(Permission.ADMIN), opened.permissions());
        assertEquals(key.name(), opened.name());
        assertEquals(List.of(1, 2), List.of((int)sealer.seal(key)[0], (int)sealed[0]), "0.6.0 opens only format 1");
        sealed[0] = 1;
        assertNull(sealer.open(stored(key, sealed)));
    }

    @Test
    void shouldNameAKeyThatOpensAStreamByItsDigest()
    {
        final String name = "key:2bd806c97f0e00af1a1fc3328fa763a9";

        assertEquals(name, new ApiKey("alice", "s", 1, EnumSet.of(Permission.ADMIN, Permission.READ)).name());
        assertEquals("alice", new ApiKey("alice", "s", 0, EnumSet.of(Permission.ADMIN)).name());
        assertEquals("alice", new ApiKey("alice", "s", 0, EnumSet.of(Permission.CASHIER)).name());
        assertEquals(name, new ApiKey("alice", "s", 1, EnumSet.of(Permission.TRADE)).name());
        assertEquals(KeyDigest.of("alice"), ApiKey.digestOf(name));
    }
}
