package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyChangedEncoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedEncoder;
import io.lockstep.sbe.event.ListenKeyChangedDecoder;
import io.lockstep.sbe.event.ListenKeyChangedEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A gateway's copy of the cluster's keys, whose events and age a test supplies. */
public final class TestReplica implements KeyReplica
{
    public static final KeySealer SEALER = new KeySealer(List.of(new byte[32]));
    public static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(10);

    public volatile long ageNs;
    private final SealedKeys keys = new SealedKeys();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[ApiKeyChangedEncoder.BLOCK_LENGTH]);

    public static ApiKeyFile write(final Path file, final String text) throws IOException
    {
        Files.writeString(file, text);
        return ApiKeyFile.load(Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------")));
    }

    /** The store of a gateway that has no keys in its file. */
    public ApiKeyStore store(final Path directory) throws IOException
    {
        return new ApiKeyStore(ApiKeyFile.load(directory.resolve("none")).withoutKeys(), SEALER, this, MAX_AGE_NS);
    }

    public void importKey(final ApiKey key)
    {
        put(key, SEALER, SealedKey.IMPORTED_VERSION, "", 5);
    }

    public void put(
        final ApiKey key, final KeySealer sealer, final long version, final String issuedBy, final long issuedTimeNs)
    {
        final byte[] sealed = sealer.seal(key);
        new ApiKeyChangedEncoder().wrap(buffer, 0).digestHigh(key.digest().high()).digestLow(key.digest().low())
            .accountId(key.accountId()).keyVersion(version).issuedTimeNs(issuedTimeNs).issuedBy(issuedBy)
            .permissions(key.permissionBits()).sealedBytes(sealed.length).putSealedKey(sealed, 0, sealed.length);
        keys.apply(new ApiKeyChangedDecoder().wrap(buffer, 0, buffer.capacity(), ApiKeyChangedDecoder.SCHEMA_VERSION));
    }

    public void revoke(final KeyDigest digest)
    {
        new ApiKeyRevokedEncoder().wrap(buffer, 0).digestHigh(digest.high()).digestLow(digest.low());
        keys.apply(new ApiKeyRevokedDecoder().wrap(buffer, 0, buffer.capacity(), ApiKeyRevokedDecoder.SCHEMA_VERSION));
    }

    /** An expiry of 0 closes the listen key. */
    public void listen(final KeyDigest digest, final long openedTimeNs, final long expireTimeNs)
    {
        new ListenKeyChangedEncoder().wrap(buffer, 0).digestHigh(digest.high()).digestLow(digest.low())
            .openedTimeNs(openedTimeNs).expireTimeNs(expireTimeNs);
        keys.apply(
            new ListenKeyChangedDecoder().wrap(buffer, 0, buffer.capacity(), ListenKeyChangedDecoder.SCHEMA_VERSION));
    }

    @Override
    public SealedKeys sealedKeys()
    {
        return keys;
    }

    @Override
    public long keysAgeNs()
    {
        return ageNs;
    }

    @Override
    public void listenToKeys(final BiConsumer<SealedKey, SealedKey> listener)
    {
        keys.listen(listener);
    }
}
