package io.lockstep.projection.compact;

import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.OrderAcceptedEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CompactFormatTest
{
    private static final long ACCOUNT = 1001;

    private final Random random = new Random(Long.getLong("lockstep.seed", 1));
    private final NavigableMap<CompactKey, CompactRow> stored = new TreeMap<>();

    private List<CompactRow> read(final List<CompactKey> prefixes)
    {
        return prefixes.stream().flatMap((prefix) -> stored.tailMap(prefix).values().stream()
            .takeWhile((row) -> row.key().startsWith(prefix))).toList();
    }

    private static byte[] accepted(final long eventSeq, final int instrumentId, final String clientOrderId)
    {
        final byte[] event = new byte[MessageHeaderEncoder.ENCODED_LENGTH + OrderAcceptedEncoder.BLOCK_LENGTH];
        new OrderAcceptedEncoder().wrapAndApplyHeader(new UnsafeBuffer(event), 0, new MessageHeaderEncoder())
            .orderId(eventSeq).accountId(ACCOUNT).accountSeq(eventSeq).instrumentId(instrumentId)
            .clientOrderId(clientOrderId).eventHeader().eventSeq(eventSeq).clusterTimeNs(eventSeq * 100_000);
        // A later version of the schema must not change the expected checksums.
        new MessageHeaderEncoder().wrap(new UnsafeBuffer(event), 0).version(0);
        return event;
    }

    @Test
    void shouldRestoreEventsOfEveryLength()
    {
        final List<byte[]> events = new ArrayList<>();
        for (int i = 0; i < 2_000; i++)
        {
            final byte[] event = new byte[8 + random.nextInt(600)];
            for (int changes = random.nextInt(2 * event.length); changes > 0; changes--)
            {
                event[random.nextInt(event.length)] = (byte)random.nextInt();
            }
            event[2] = (byte)random.nextInt(3);
            events.add(event);
        }
        final CompactKey key = CompactKey.of(CompactTable.ORDER_PAGES, 1, 2);
        final byte[] data = new EventPacker().begin().put(events).row(key, 3, 4).data();

        assertArrayEquals(events.toArray(), CompactRow.read(key, ByteBuffer.wrap(data)).events().toArray());
    }

    /** Stored rows depend on these bytes. */
    @Test
    void shouldKeepTheFormat()
    {
        final CompactBuilder builder = new CompactBuilder(this::read);
        builder.add(accepted(1, 1, "a"));
        builder.add(accepted(2, 1, "b"));
        builder.add(accepted(200_000, 1, "c"));

        assertEquals(
            List.of(
            "event_blocks row bucket=0 block=0: b4363a2e",
            "event_blocks row bucket=1 block=1562: 2f2b48b1",
            "account_pages row user_id=1001 bucket=0 lane=1 first_ns=100000 first_seq=1: b693bfe0",
            "order_pages row bucket=0 first_seq=1: 5cde98d8",
            "client_ids row level=0 span=0 shard=1 first_seq=1: e7d5a1d7",
            "client_ids row level=0 span=0 shard=24 first_seq=1: ad3b6b39"),
            builder.take().stream().sorted(Comparator.comparing(CompactRow::key))
            .map((row) -> row.key() + ": " + Integer.toHexString(row.checksum())).toList());
    }

    @Test
    void shouldRejectEveryChangedBitAndAnotherKey()
    {
        final CompactKey key = CompactKey.of(CompactTable.ORDER_PAGES, 1, 2);
        final byte[] data = new EventPacker().begin().put(List.of(accepted(1, 1, "a"))).row(key, 3, 4).data();
        for (int bit = 0; bit < Byte.SIZE * data.length; bit++)
        {
            final byte[] changed = data.clone();
            changed[bit / Byte.SIZE] ^= (byte)(1 << bit % Byte.SIZE);
            assertThrows(DamagedRowException.class, () -> CompactRow.read(key, ByteBuffer.wrap(changed)));
        }
        assertThrows(DamagedRowException.class, () -> CompactRow.read(key, null));
        assertThrows(DamagedRowException.class, () ->
            CompactRow.read(CompactKey.of(CompactTable.ORDER_PAGES, 1, 3), ByteBuffer.wrap(data)));
    }

    /** Few of the events are orders, so that they reach the fourth level of the index. */
    @Test
    void shouldFindTheLatestOrderOfAClientIdInTwoPartitionsALevel()
    {
        final CompactBuilder builder = new CompactBuilder(this::read);
        final Map<String, Map<Integer, Long>> latest = new HashMap<>();
        final int levels = 4;
        long eventSeq = 1;
        while (eventSeq < 5L << 25)
        {
            final String clientId = "id-" + random.nextInt(400);
            final int instrumentId = 1 + random.nextInt(2);
            builder.add(accepted(eventSeq, instrumentId, clientId));
            final List<CompactRow> rows = builder.take();
            rows.forEach((row) -> stored.put(row.key(), row));
            if (rows.getLast().windowSeq() == eventSeq)
            {
                final String wanted = "id-" + random.nextInt(400);
                final RowSource counted = (partitions) ->
                {
                    assertTrue(partitions.size() <= 2 * levels, partitions::toString);
                    return read(partitions);
                };
                assertEquals(
                    latest.getOrDefault(wanted, Map.of()),
                    ClientIdIndex.find(counted, ACCOUNT, ClientIdIndex.hash(ACCOUNT, wanted, false), eventSeq),
                    wanted + " before event " + eventSeq);
            }
            latest.computeIfAbsent(clientId, (any) -> new HashMap<>()).put(instrumentId, eventSeq);
            eventSeq += CompactLayout.BLOCK_EVENTS + random.nextInt(100_000);
        }
        assertEquals(levels - 1, stored.lastKey().values()[0]);
    }
}
