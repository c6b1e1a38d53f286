package io.lockstep.service;

import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.ChangeListenKeyEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.client.RevokeApiKeyEncoder;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ListenKeyAction;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.ListenKeyChangedDecoder;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotTaker;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.lockstep.sbe.EventStream.FRAME_HEADER_LENGTH;
import static io.lockstep.sbe.common.ApiKeyAction.CONFIGURE;
import static io.lockstep.sbe.common.ApiKeyAction.CREATE;
import static io.lockstep.sbe.common.ApiKeyAction.IMPORT;
import static io.lockstep.sbe.common.ApiKeyAction.RESTORE;
import static io.lockstep.sbe.common.ApiKeyAction.ROTATE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ApiKeyCommandsTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int ENVELOPE = HEADER + AttributedCommandEncoder.BLOCK_LENGTH;
    private static final long ACCOUNT = 1001;
    private static final String APPLIED = "NONE";
    private static final String DUPLICATE = "duplicate";

    private final PutApiKeyEncoder put = new PutApiKeyEncoder();
    private ServiceFixture service = new ServiceFixture().startEmpty().setUp();
    private long correlationId;

    /** Encodes a command whose sealed bytes all have one value. */
    private PutApiKeyEncoder put(final ApiKeyAction action, final long key, final long version, final int length)
    {
        return put.wrapAndApplyHeader(service.buffer, ENVELOPE, service.header)
            .correlationId(++correlationId).digestHigh(key).digestLow(~key).accountId(ACCOUNT).keyVersion(version)
            .issuedTimeNs(7).permissions(3).sealedBytes(length).action(action).name("key-" + key).issuedBy("earlier")
            .putSealedKey(bytes(length, length), 0, length);
    }

    private static byte[] bytes(final int length, final int value)
    {
        final byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte)value);
        return bytes;
    }

    private String send(final PutApiKeyEncoder command)
    {
        return send("alice", command.encodedLength());
    }

    private String send(final String requestedBy, final int blockLength)
    {
        new AttributedCommandEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(correlationId).requestedBy(requestedBy).reason("");
        final CommandResultDecoder result = new CommandResultDecoder()
            .wrapAndApplyHeader(service.send(ENVELOPE + HEADER + blockLength), 0, new MessageHeaderDecoder());
        return Bool.TRUE == result.duplicate() ? DUPLICATE : result.code().name();
    }

    private String revoke(final long key)
    {
        return send("alice", new RevokeApiKeyEncoder().wrapAndApplyHeader(service.buffer, ENVELOPE, service.header)
            .correlationId(++correlationId).digestHigh(key).digestLow(~key).encodedLength());
    }

    private String listen(final ListenKeyAction action, final long key, final long version, final long openedTimeNs)
    {
        return send("alice", new ChangeListenKeyEncoder().wrapAndApplyHeader(service.buffer, ENVELOPE, service.header)
            .correlationId(++correlationId).digestHigh(key).digestLow(~key).accountId(ACCOUNT).keyVersion(version)
            .openedTimeNs(openedTimeNs).action(action).encodedLength());
    }

    private UnsafeBuffer lastEvent()
    {
        return new UnsafeBuffer(service.channel.event(service.channel.frames.size() - 1));
    }

    private ApiKeyChangedDecoder changed()
    {
        return new ApiKeyChangedDecoder()
            .wrapAndApplyHeader(lastEvent(), 0, new MessageHeaderDecoder());
    }

    private ListenKeyChangedDecoder listened()
    {
        return new ListenKeyChangedDecoder()
            .wrapAndApplyHeader(lastEvent(), 0, new MessageHeaderDecoder());
    }

    @Test
    void shouldRecordWhoKnewTheSecretFirst()
    {
        assertEquals(APPLIED, send(put(CREATE, 1, 0, 13)));
        final ApiKeyChangedDecoder created = changed();
        final byte[] sealed = new byte[ApiKeyChangedDecoder.sealedKeyLength()];
        created.getSealedKey(sealed, 0, sealed.length);
        assertArrayEquals(Arrays.copyOf(bytes(13, 13), sealed.length), sealed);
        assertEquals(
            "key-1 alice " + service.core.nowNs(),
            created.name() + ' ' + created.issuedBy() + ' ' + created.issuedTimeNs());

        assertEquals(APPLIED, send("bob", put(CONFIGURE, 1, created.keyVersion(), 20).encodedLength()));
        assertEquals("alice " + created.issuedTimeNs(), changed().issuedBy() + ' ' + changed().issuedTimeNs());

        assertEquals(APPLIED, send("bob", put(ROTATE, 1, changed().keyVersion(), 20).encodedLength()));
        assertEquals("bob " + service.core.nowNs(), changed().issuedBy() + ' ' + changed().issuedTimeNs());

        assertEquals(APPLIED, send("key-1", put(ROTATE, 1, changed().keyVersion(), 20).encodedLength()));
        assertEquals("bob", changed().issuedBy(), "a restore takes the key's person from this");
    }

    @Test
    void shouldRejectABadCommandAndChangeNothing()
    {
        send(put(CREATE, 1, 0, 10));
        final long version = changed().keyVersion();
        final long stateHash = service.core.stateHash();

        assertEquals("API_KEY_CHANGED", send(put(CONFIGURE, 1, version - 1, 10)));
        assertEquals("INVALID_COMBINATION", send(put(ROTATE, 1, version, 10).permissions(8)));
        assertEquals("INVALID_COMBINATION", send(put(ROTATE, 1, version, 10).accountId(1002)));
        assertEquals("ALREADY_EXISTS", send(put(CREATE, 1, 0, 10)));
        assertEquals("ALREADY_EXISTS", send(put(CREATE, 2, 0, 10).name("key-1")));
        assertEquals("UNKNOWN_API_KEY", send(put(ROTATE, 2, 0, 10)));
        assertEquals("UNKNOWN_ACCOUNT", send(put(CREATE, 2, 0, 10).accountId(5)));
        assertEquals("UNKNOWN_ACCOUNT", send(put(RESTORE, 2, 5, 10).accountId(5)));
        assertEquals(
            5, new CommandRejectedDecoder().wrapAndApplyHeader(lastEvent(), 0, new MessageHeaderDecoder()).accountId());
        assertEquals("INVALID_REFERENCE_DATA", send(put(CREATE, 2, 0, 0)));
        assertEquals("INVALID_REFERENCE_DATA", send(put(CREATE, 2, 0, 10).sealedBytes(897)));
        assertEquals("INVALID_REFERENCE_DATA", send(put(CREATE, 2, 0, 10).name("")));
        assertEquals("INVALID_REFERENCE_DATA", send(put(RESTORE, 2, Long.MAX_VALUE / 2, 10)));
        assertEquals("INVALID_ENUM_VALUE", listen(ListenKeyAction.NULL_VAL, 1, version, 0));
        assertEquals("INVALID_ENUM_VALUE", send(put(ApiKeyAction.NULL_VAL, 2, 0, 10)));
        assertEquals(stateHash, service.core.stateHash());
    }

    @Test
    void shouldNeverBringARevokedKeyBack()
    {
        assertEquals(APPLIED, send(put(IMPORT, 1, 0, 10)));
        assertEquals("", changed().issuedBy());
        assertEquals(DUPLICATE, send(put(IMPORT, 1, 0, 20)));

        for (final long key : new long[]{1, 2})
        {
            assertEquals(APPLIED, revoke(key));
            final long stateHash = service.core.stateHash();
            assertEquals(DUPLICATE, revoke(key));
            assertEquals(DUPLICATE, send(put(IMPORT, key, 0, 10)));
            assertEquals(DUPLICATE, send(put(RESTORE, key, 99, 10)));
            assertEquals("ALREADY_EXISTS", send(put(CREATE, key, 0, 10)));
            assertEquals("UNKNOWN_API_KEY", send(put(ROTATE, key, 1, 10)));
            assertEquals("UNKNOWN_API_KEY", listen(ListenKeyAction.OPEN, key, 1, 0));
            assertEquals(stateHash, service.core.stateHash());
        }
    }

    @Test
    void shouldRestoreALostChangeOverAnImportButNotOverALaterChange()
    {
        final long lostVersion = service.core.nowNs();
        send(put(IMPORT, 1, 0, 10));

        assertEquals(APPLIED, send(put(RESTORE, 1, lostVersion, 11)));
        assertEquals(
            lostVersion + " earlier 7",
            changed().keyVersion() + " " + changed().issuedBy() + ' ' + changed().issuedTimeNs());
        assertEquals(DUPLICATE, send(put(RESTORE, 1, lostVersion, 11)));
        assertEquals(APPLIED, send(put(ROTATE, 1, lostVersion, 12)));
        assertEquals(DUPLICATE, send(put(RESTORE, 1, lostVersion + 1, 13)));
    }

    @Test
    void shouldKeepAListenKeyUntilItExpiresOrItsKeyChanges()
    {
        send(put(IMPORT, 1, 0, 10));
        assertEquals(APPLIED, listen(ListenKeyAction.OPEN, 1, 1, 0));
        final long first = listened().openedTimeNs();

        service.tick(TimeUnit.MINUTES.toNanos(59));
        assertEquals(APPLIED, listen(ListenKeyAction.KEEP_ALIVE, 1, 1, first));
        assertEquals(service.core.nowNs() + TimeUnit.HOURS.toNanos(1), listened().expireTimeNs());
        service.tick(TimeUnit.MINUTES.toNanos(59));
        listen(ListenKeyAction.OPEN, 1, 1, 0);
        assertEquals(first, listened().openedTimeNs());

        service.tick(TimeUnit.MINUTES.toNanos(60));
        assertEquals("UNKNOWN_LISTEN_KEY", listen(ListenKeyAction.KEEP_ALIVE, 1, 1, first));
        listen(ListenKeyAction.OPEN, 1, 1, 0);
        final long second = listened().openedTimeNs();
        assertNotEquals(first, second);
        assertEquals("UNKNOWN_LISTEN_KEY", listen(ListenKeyAction.CLOSE, 1, 1, first));

        send(put(CONFIGURE, 1, 1, 10));
        final long version = changed().keyVersion();
        assertEquals("API_KEY_CHANGED", listen(ListenKeyAction.OPEN, 1, 1, 0));
        assertEquals("UNKNOWN_LISTEN_KEY", listen(ListenKeyAction.KEEP_ALIVE, 1, version, second));
    }

    @Test
    void shouldRaiseAVersionThatIsAheadOfTheClock()
    {
        final long version = 2 * service.core.nowNs();
        assertEquals(APPLIED, send(put(RESTORE, 1, version, PutApiKeyEncoder.sealedKeyLength())));
        assertEquals(APPLIED, send(put(ROTATE, 1, version, 10)));
        assertEquals(version + 1, changed().keyVersion());
    }

    @Test
    void shouldEndAListenKeyAtItsExpiryAndNeverOpenItAgain()
    {
        send(put(IMPORT, 1, 0, 10));
        send(put(IMPORT, 2, 0, 10));
        listen(ListenKeyAction.OPEN, 1, 1, 0);
        assertEquals(1, listened().digestHigh());
        final long first = listened().openedTimeNs();

        service.stopClockAt(listened().expireTimeNs());
        assertEquals("UNKNOWN_LISTEN_KEY", listen(ListenKeyAction.KEEP_ALIVE, 1, 1, first));
        listen(ListenKeyAction.OPEN, 1, 1, 0);
        final long second = listened().openedTimeNs();
        assertEquals(APPLIED, listen(ListenKeyAction.CLOSE, 1, 1, second));
        listen(ListenKeyAction.OPEN, 1, 1, 0);
        assertEquals(second + 1, listened().openedTimeNs());
    }

    @Test
    void shouldKeepEveryKeyThroughASnapshot()
    {
        final Set<Long> stateHashes = new HashSet<>();
        for (int key = 1; key <= 300; key++)
        {
            // Keys of all lengths are replaced and revoked, so that blocks are freed and used again.
            send(put(IMPORT, key, 0, 1 + key * 37 % 896));
            assertTrue(stateHashes.add(service.core.stateHash()));
            assertEquals(APPLIED, switch (key % 3)
            {
                case 0 -> revoke(key);
                case 1 -> send(put(ROTATE, key, 1, 1 + key * 91 % 896));
                default -> listen(ListenKeyAction.OPEN, key, 1, 0);
            });
            assertTrue(stateHashes.add(service.core.stateHash()));
        }
        final List<UnsafeBuffer> records = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_HEADER_LENGTH + length]);
            claim.wrap(frame, 0, frame.capacity());
            records.add(new UnsafeBuffer(frame, FRAME_HEADER_LENGTH, length));
        }).take(service.core, service.events, service.verdicts);
        final long stateHash = service.core.stateHash();

        service = new ServiceFixture();
        final SnapshotLoader loader = new SnapshotLoader(service.core, service.events, service.verdicts);
        records.forEach((record) -> loader.onFragment(record, 0, record.capacity(), null));

        assertEquals(stateHash, service.core.stateHash());
    }

    @Test
    void shouldBeUnknownBelowLevel7()
    {
        service = new ServiceFixture().startEmpty();
        service.send(service.genesisAtFirstLevel());
        service.send(service.setFeatureLevel(6));

        assertEquals("UNKNOWN_MESSAGE", send(put(IMPORT, 1, 0, 10)));
        assertEquals("UNKNOWN_MESSAGE", revoke(1));
        assertEquals("UNKNOWN_MESSAGE", listen(ListenKeyAction.OPEN, 1, 1, 0));
    }
}
