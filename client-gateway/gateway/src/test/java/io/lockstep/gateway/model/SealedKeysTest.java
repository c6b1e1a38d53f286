package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.ApiKeyChangedEncoder;
import io.lockstep.sbe.event.ApiKeyRevokedEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.sbe.event.ListenKeyChangedEncoder;
import io.lockstep.sbe.snapshot.ApiKeyRecordEncoder;
import io.lockstep.sbe.snapshot.SnapshotBeginEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SealedKeysTest
{
    private static final int KEYS = 12;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final List<UnsafeBuffer> events = new ArrayList<>();
    private final ReadModel model = new ReadModel();

    private UnsafeBuffer next()
    {
        events.add(new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ApiKeyChangedEncoder.BLOCK_LENGTH]));
        return events.getLast();
    }

    private void apply(final EventHeaderEncoder eventHeader)
    {
        eventHeader.eventSeq(events.size()).lastOfCommand((short)1);
        model.apply(events.getLast(), 0);
    }

    private void put(final int key, final int version)
    {
        apply(new ApiKeyChangedEncoder().wrapAndApplyHeader(next(), 0, header).digestHigh(key).accountId(1001)
            .keyVersion(version).issuedTimeNs(5).permissions(3).action(ApiKeyAction.ROTATE).issuedBy("alice")
            .sealedBytes(2).putSealedKey(new byte[]{(byte)key, (byte)version}, 0, 2).eventHeader());
    }

    private void listen(final int key)
    {
        apply(new ListenKeyChangedEncoder().wrapAndApplyHeader(next(), 0, header).digestHigh(key).openedTimeNs(6)
            .expireTimeNs(7).eventHeader());
    }

    private void revoke(final int key)
    {
        apply(new ApiKeyRevokedEncoder().wrapAndApplyHeader(next(), 0, header).digestHigh(key).eventHeader());
    }

    private static List<String> keysOf(final ReadModel model)
    {
        return model.apiKeys().all().stream()
            .map((key) -> key.toString().replaceAll("\\[B@\\w+", Arrays.toString(key.sealed()))).sorted().toList();
    }

    @Test
    void shouldLoadTheKeysThatChangedWhileTheModelWasSaved()
    {
        for (int key = 0; key < KEYS; key++)
        {
            put(key, 1);
            listen(key);
        }
        final ModelWriter writer = new ModelWriter(model, 100);
        final ModelReader reader = new ModelReader();
        int parts = 0;
        for (boolean isMore = true; isMore; parts++)
        {
            final ModelSerializer image = ModelSerializer.empty();
            isMore = writer.write(image);
            reader.read(ModelSerializer.of(Arrays.copyOf(image.array(), image.length())));
            // Some of these keys are saved already, some are not, and some are new.
            final int key = (KEYS - 1 + parts * 5) % (KEYS + 3);
            put(key, 2);
            listen(key);
            if (0 == parts % 2)
            {
                revoke(key);
            }
        }

        final ReadModel loaded = reader.model();
        events.subList((int)loaded.eventSeq(), events.size()).forEach((event) -> loaded.apply(event, 0));

        assertTrue(parts > 4, "parts: " + parts);
        assertEquals(keysOf(model), keysOf(loaded));
    }

    @Test
    void shouldGetTheSameKeysFromASnapshotAsFromTheEvents()
    {
        put(1, 2);
        listen(1);
        put(2, 2);
        revoke(2);
        final SnapshotModelBuilder snapshot = new SnapshotModelBuilder();
        final UnsafeBuffer record = new UnsafeBuffer(new byte[512]);

        new SnapshotBeginEncoder().wrapAndApplyHeader(record, 0, header);
        snapshot.onRecord(record, 0);
        for (final int key : new int[]{1, 2})
        {
            new ApiKeyRecordEncoder().wrapAndApplyHeader(record, 0, header).digestHigh(key).digestLow(0)
                .accountId(1001).keyVersion(2).issuedTimeNs(5).listenOpenedTimeNs(6).listenExpireTimeNs(7)
                .permissions(3).issuedBy("alice").putSealedKey(new byte[]{1, 2}, 0, 1 == key ? 2 : 0);
            snapshot.onRecord(record, 0);
        }

        assertEquals(2, keysOf(model).size());
        assertEquals(keysOf(model), keysOf(snapshot.model()));
    }
}
