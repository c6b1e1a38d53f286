package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.archive.EventFileName;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.Threads;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The event archive as a source. It keeps the files of every history, and their names form a tree. Each path to a leaf
 * is one store. A file is read only when its events are needed. Single-threaded.
 */
final class ArchiveSource
{
    private final EventArchive archive;
    private final List<EventFileName> names;
    private final Consumer<String> onUnreadable;
    private final Duration timeout;
    private IOException hang;
    private EventFileName cachedName;
    private List<SettlementEvent> cachedEvents;

    /**
     * @param onUnreadable is told the reason whenever a needed file cannot be read.
     * @param timeout for the listing, and for each file.
     * @throws IOException if the folder is not mounted, or cannot be listed.
     */
    ArchiveSource(final EventArchive archive, final Consumer<String> onUnreadable, final Duration timeout)
        throws IOException
    {
        this.timeout = timeout;
        this.archive = archive;
        this.onUnreadable = onUnreadable;
        names = inTime(archive::files).stream()
            .map((file) -> EventFileName.parse(file.getFileName().toString())).filter(Objects::nonNull).toList();
    }

    /** @param chainId the exchange's. A file does not name its own, so the caller must link a chain to the exchange. */
    List<Chain> chains(final long chainId)
    {
        // Deduplicate by last hash: a node whose recording begins within a term writes a shorter file with the same
        // end.
        final Map<Long, EventFileName> byLastHash = names.stream().collect(Collectors.toMap(EventFileName::lastHash,
            (name) -> name, BinaryOperator.minBy(Comparator.comparingLong(EventFileName::firstSeq))));
        final Set<Long> firstHashes = byLastHash.values().stream()
            .filter((name) -> name.firstHash() != name.lastHash())
            .map(EventFileName::firstHash).collect(Collectors.toSet());
        final List<Chain> chains = new ArrayList<>();
        for (final EventFileName leaf : names)
        {
            if (!firstHashes.contains(leaf.lastHash()) && leaf.equals(byLastHash.get(leaf.lastHash())))
            {
                final List<EventFileName> files = new ArrayList<>(List.of(leaf));
                EventFileName before = byLastHash.get(leaf.firstHash());
                while (null != before && before.firstSeq() < files.getLast().firstSeq())
                {
                    files.add(before);
                    before = byLastHash.get(before.firstHash());
                }
                Collections.reverse(files);
                chains.add(new Chain(files, chainId));
            }
        }
        return chains;
    }

    /** A call on a hung mount cannot be interrupted, so its thread is abandoned, and no further call is made. */
    private <T> T inTime(final Callable<T> call) throws IOException
    {
        if (null == hang)
        {
            final FutureTask<T> task = new FutureTask<>(call);
            Threads.daemon("archive-reader", task).start();
            try
            {
                return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            }
            catch (final ExecutionException ex)
            {
                throw new IOException(ex.getCause().getMessage(), ex);
            }
            catch (final TimeoutException | InterruptedException ex)
            {
                hang = new IOException("events.archive.dir: " + archive.dir() + " has not answered within " +
                    timeout.toSeconds() + " s", ex);
            }
        }
        throw hang;
    }

    /** Returns no events if the file is unreadable. */
    private List<SettlementEvent> events(final EventFileName name, final long chainId)
    {
        if (!name.equals(cachedName))
        {
            cachedName = name;
            cachedEvents = new ArrayList<>();
            try
            {
                final EventFile file = inTime(() -> archive.read(name));
                while (file.next())
                {
                    final byte[] bytes = new byte[file.length()];
                    file.buffer().getBytes(file.offset(), bytes);
                    cachedEvents.add(new SettlementEvent(EventFile.eventSeqOf(file.buffer(), file.offset()),
                        file.position(), EventFile.hashOf(file.buffer(), file.offset(), bytes.length), chainId, bytes));
                }
            }
            catch (final IOException ex)
            {
                onUnreadable.accept(ex.getMessage());
            }
        }
        return cachedEvents;
    }

    /** Consecutive files of one history. An unreadable one leaves a gap. */
    final class Chain implements FileStore
    {
        private final List<EventFileName> files;
        private final long chainId;
        private SinkPosition last = SinkPosition.EMPTY;

        private Chain(final List<EventFileName> files, final long chainId)
        {
            this.files = files;
            this.chainId = chainId;
            for (int i = files.size() - 1; i >= 0 && 0 == last.eventSeq(); i--)
            {
                final List<SettlementEvent> events = events(files.get(i), chainId);
                last = events.isEmpty() ? last : SinkPosition.after(events.getLast());
            }
        }

        @Override
        public Stream<Checkpoint> fileStarts()
        {
            return files.stream().sorted(Comparator.comparingLong(EventFileName::firstSeq).reversed())
                .map((name) -> new Checkpoint(name.firstSeq(), 0, name.firstHash()));
        }

        @Override
        public long firstSeq()
        {
            return files.get(0).firstSeq();
        }

        @Override
        public String name()
        {
            return "the archive's files that lead to " + archive.path(files.getLast());
        }

        @Override
        public SinkPosition last()
        {
            return last;
        }

        @Override
        public void read(final long fromSeq, final Predicate<SettlementEvent> handler)
        {
            long nextSeq = fromSeq;
            for (int i = 0; i < files.size() && nextSeq <= last.eventSeq(); i++)
            {
                // A file ends with the first event of the next one.
                if (i + 1 == files.size() || files.get(i + 1).firstSeq() >= nextSeq)
                {
                    for (final SettlementEvent event : events(files.get(i), chainId))
                    {
                        if (event.eventSeq() >= nextSeq && !handler.test(event))
                        {
                            return;
                        }
                        nextSeq = Math.max(nextSeq, event.eventSeq() + 1);
                    }
                }
            }
        }
    }
}
