package io.lockstep.gateway.report;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.sbe.client.ReplayStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReportStoreTest
{
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    @TempDir
    private Path directory;
    private final AtomicLong nowNs = new AtomicLong(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
    private volatile long hostOffsetNs;
    private long clusterOffsetNs;
    private long seq;
    private volatile long capacityBytes = Long.MAX_VALUE;
    /** Whether the capacity is a quota, which the free space does not show. */
    private volatile boolean isQuota;

    private final class BoundedDiskWriter implements DiskWriter
    {
        @Override
        public void write(final FileChannel file, final ByteBuffer bytes) throws IOException
        {
            final int length = (int)Math.min(bytes.remaining(), capacityBytes - usedBytes());
            if (length <= 0)
            {
                throw new IOException("No space left on device");
            }
            bytes.position(bytes.position() + file.write(bytes.slice(bytes.position(), length)));
        }

        @Override
        public long usableBytes(final Path dir)
        {
            return isQuota ? Integer.MAX_VALUE : Math.min(Integer.MAX_VALUE, capacityBytes - usedBytes());
        }
    }

    private long usedBytes()
    {
        return Stream.ofNullable(directory.toFile().listFiles()).flatMap(Stream::of).mapToLong(File::length).sum();
    }

    private ReportStore open(final long maxBytes)
    {
        return open(new ReportStore.Settings(directory, DAY_MS, maxBytes, 10_000_000));
    }

    private ReportStore open(final ReportStore.Settings settings)
    {
        return new ReportStore(
            settings, nowNs::get, () -> TimeUnit.NANOSECONDS.toMillis(nowNs.get() + hostOffsetNs),
            new BoundedDiskWriter());
    }

    /** Returns the answer to a replay from the start. */
    private ReplayStatus append(final ReportStore store, final int count)
    {
        final ModelSerializer reports = ModelSerializer.empty();
        for (int i = 0; i < count; i++)
        {
            reports.value(7L);
            reports.value(++seq);
            reports.value(seq);
            reports.bytes(ReportJournalTest.payload(seq));
        }
        store.append(reports, seq, 0, nowNs.get() + clusterOffsetNs);
        return store.after(7, 0, seq).join().status();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({ "the host leaps, 0, 365, 0", "the cluster leaps, 0, 0, 365", "the host was slow, 365, 365, 0" })
    void shouldExpireNoReportByOneWrongClock(
        final String name, final int clusterAheadDays, final int hostStepDays, final int clusterStepDays)
    {
        clusterOffsetNs = TimeUnit.DAYS.toNanos(clusterAheadDays);
        try (ReportStore store = open(Long.MAX_VALUE))
        {
            store.onVerified(0);
            append(store, 1);
            nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
            append(store, 1);

            hostOffsetNs = TimeUnit.DAYS.toNanos(hostStepDays);
            clusterOffsetNs += TimeUnit.DAYS.toNanos(clusterStepDays);
            append(store, 1);
            nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));

            assertEquals(ReplayStatus.COMPLETE, append(store, 1));
        }
    }

    @Test
    void shouldKeepReportsForTheWindowAndServeThemOnlyOnceVerified()
    {
        try (ReportStore store = open(Long.MAX_VALUE))
        {
            assertEquals(ReplayStatus.UNAVAILABLE, append(store, 1));
            store.onVerified(0);
            nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
            assertEquals(ReplayStatus.COMPLETE, append(store, 1));
            nowNs.addAndGet(TimeUnit.DAYS.toNanos(1) - TimeUnit.MINUTES.toNanos(1));
            assertEquals(ReplayStatus.COMPLETE, append(store, 1));
            assertEquals(ReplayStatus.UNAVAILABLE, store.after(7, 0, seq + 1).join().status());
            nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
            assertEquals(ReplayStatus.EXPIRED, append(store, 1));
            assertEquals(0, store.lossCount());
        }
    }

    @Test
    void shouldCountReportsThatItDeletesForRoom()
    {
        try (ReportStore store = open(65_536))
        {
            store.onVerified(0);
            assertEquals(ReplayStatus.COMPLETE, append(store, 500));
            assertEquals(ReplayStatus.EXPIRED, append(store, 700));
            assertTrue(store.lossCount() > 0 && store.sizeBytes() <= 65_536, "" + store.sizeBytes());
        }
    }

    @Test
    void shouldKeepItsReportsAndWriteTheOthersOnceTheDiskWorksAgain(@TempDir final Path elsewhere) throws IOException
    {
        try (ReportStore store = open(Long.MAX_VALUE))
        {
            store.onVerified(0);
            append(store, 3);
            final long epochId = store.epochId();
            // A file in the folder's place lets the next segment fail, and each attempt to open the journal again.
            Files.move(directory, elsewhere.resolve("reports"));
            Files.createFile(directory);
            nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
            assertEquals(ReplayStatus.UNAVAILABLE, append(store, 3));
            nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));
            assertEquals(ReplayStatus.UNAVAILABLE, append(store, 3));
            assertFalse(store.sync(), "no model may be saved ahead of the journal");

            Files.delete(directory);
            Files.move(elsewhere.resolve("reports"), directory);
            nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));

            assertEquals(ReplayStatus.COMPLETE, append(store, 3));
            assertEquals(12, store.after(7, 0, seq).join().reports().size());
            assertEquals(epochId, store.epochId());
            assertTrue(store.sync());
        }
    }

    @Test
    void shouldWriteAHalfWrittenBatchAgain()
    {
        try (ReportStore store = open(Long.MAX_VALUE))
        {
            store.onVerified(0);
            append(store, 3);
            final long epochId = store.epochId();
            capacityBytes = usedBytes() + 1_001;
            assertEquals(ReplayStatus.UNAVAILABLE, append(store, 100));
            assertEquals(capacityBytes, usedBytes());

            capacityBytes = Long.MAX_VALUE;
            nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));

            assertEquals(ReplayStatus.COMPLETE, append(store, 3));
            assertEquals(
                LongStream.rangeClosed(1, seq).boxed().toList(),
                store.after(7, 0, seq).join().reports().stream().map((report) -> report.order().orderId()).toList());
            assertEquals(epochId, store.epochId());
        }
    }

    /** Writes four segments, an hour apart, and then fills the disk. */
    private void fillDisk(final ReportStore store)
    {
        store.onVerified(0);
        for (int hour = 0; hour < 4; hour++)
        {
            append(store, 100);
            nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
            append(store, 1);
        }
        capacityBytes = usedBytes();
        assertEquals(ReplayStatus.UNAVAILABLE, append(store, 3));
    }

    @Test
    void shouldDeleteItsOldestReportsToRecoverFromAFullDisk()
    {
        try (ReportStore store = open(Long.MAX_VALUE))
        {
            fillDisk(store);
            nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));

            assertEquals(ReplayStatus.EXPIRED, append(store, 3));
            assertEquals(100, store.after(7, seq - 100, seq).join().reports().size());
        }
    }

    @Test
    void shouldExpireReportsWhileItTakesNoMore()
    {
        isQuota = true;
        try (ReportStore store = open(Long.MAX_VALUE))
        {
            fillDisk(store);
            while (!store.isFull())
            {
                append(store, 10_000);
            }
            final Path oldest = directory.resolve("000000000000000001.reports");
            nowNs.addAndGet(TimeUnit.HOURS.toNanos(12));
            store.sync();
            assertTrue(Files.exists(oldest));

            nowNs.addAndGet(TimeUnit.HOURS.toNanos(12));
            store.sync();
            assertFalse(Files.exists(oldest));
        }
    }

    @Test
    void shouldStartAnewRatherThanHaveAHole()
    {
        try (ReportStore store = open(Long.MAX_VALUE))
        {
            store.onVerified(0);
            append(store, 3);
            seq++;
            append(store, 1);
            nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));

            assertEquals(ReplayStatus.EXPIRED, append(store, 1));
            assertEquals(1, store.after(7, seq - 1, seq).join().reports().size());
        }
    }

    @Test
    void shouldLeaveTheFolderOfAnotherGatewayAlone()
    {
        try (ReportStore first = open(Long.MAX_VALUE); ReportStore second = open(Long.MAX_VALUE))
        {
            assertEquals(List.of(true, false), List.of(first.isOpen(), second.isOpen()));
            assertEquals(ReplayStatus.EXPIRED, second.after(7, 0, 0).join().status());
        }
    }

    @Test
    void shouldMakeAReadWaitForTheRateButNoWrite()
    {
        try (ReportStore store = open(new ReportStore.Settings(directory, DAY_MS, Long.MAX_VALUE, 1)))
        {
            store.onVerified(0);
            assertEquals(ReplayStatus.COMPLETE, append(store, 1));

            final CompletableFuture<ReportPage> next = store.after(7, 0, seq);
            // Both pass through the store's thread, behind a read that is due.
            store.sync();
            store.sync();

            assertFalse(next.isDone());
        }
    }
}
