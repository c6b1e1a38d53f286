package io.lockstep.settlement.loss;

import io.lockstep.restore.NodeDataCopier;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.verify.StoreReader;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.consumer.ConsumerRecord;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The sources that could be opened, and the reasons why others could not. Single-threaded. */
final class LossSources implements AutoCloseable
{
    private static final Duration ARCHIVE_TIMEOUT = Duration.ofSeconds(60);

    private final List<Path> dataDirs = new ArrayList<>();
    private final List<EventStore> stores = new ArrayList<>();
    private final Set<String> failures = new LinkedHashSet<>();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private TopicStore topics;
    private TableStore tables;
    private ArchiveSource archive;

    void add(final EventStore store)
    {
        stores.add(store);
    }

    void add(final TableStore store)
    {
        tables = store;
    }

    void openJournal(final Path directory)
    {
        for (final Path folder : EventJournal.generations(directory))
        {
            open("journal " + folder, () ->
            {
                final JournalStore journal = new JournalStore(folder);
                resources.add(journal);
                add(journal);
                if (!journal.damage().isEmpty())
                {
                    failures.add(journal.name() + " is damaged after event " + journal.last().eventSeq() + ": " +
                        journal.damage());
                }
            });
        }
    }

    void openKafka(final SettlementConfiguration configuration)
    {
        open("Kafka", () ->
        {
            topics = new TopicStore(configuration);
            resources.add(topics);
            add(topics);
            if (topics.isEmptied())
            {
                onUnread("Kafka", "all records of " + KafkaTopics.ENGINE_OUTPUTS + " were deleted");
            }
        });
    }

    void openCql(final SettlementConfiguration configuration)
    {
        open("the CQL store", () ->
        {
            final StoreReader reader = new StoreReader(configuration, CqlSessions.open(configuration));
            resources.add(reader);
            add(new TableStore(reader, configuration.cqlOmittedGroups()));
        });
    }

    /** @param directory a node's data directory, or a standby's. */
    void addOldData(final Path directory)
    {
        final Path replica = directory.resolve(NodeDataCopier.REPLICA);
        if (Files.exists(directory.resolve(NodeDataCopier.DIVERGED_MARK)))
        {
            System.err.println("passing over " + directory + ", whose events diverged from the majority");
        }
        else
        {
            dataDirs.add(Files.isDirectory(replica) ? replica : directory);
        }
    }

    void openArchive(final Path directory)
    {
        openArchive(directory, ARCHIVE_TIMEOUT);
    }

    void openArchive(final Path directory, final Duration timeout)
    {
        try
        {
            archive = new ArchiveSource(
                new EventArchive(directory), (reason) -> onUnread("a file of the event archive", reason), timeout);
        }
        catch (final IOException ex)
        {
            onUnread("the event archive", ex.getMessage());
        }
    }

    private void open(final String name, final Runnable opening)
    {
        try
        {
            opening.run();
        }
        catch (final RuntimeException ex)
        {
            onUnread(name, ex.getMessage());
        }
    }

    private void onUnread(final String name, final String reason)
    {
        onUnknown(name + " was not read, and may know more: " + reason);
    }

    void onUnknown(final String what)
    {
        failures.add(what);
    }

    /** Returns the histories on old nodes' disks and in the event archive. */
    List<FileStore> fileStores(final long chainId)
    {
        final List<FileStore> all = new ArrayList<>();
        dataDirs.forEach((dir) -> open("the node data in " + dir, () -> all.add(new NodeDiskStore(dir, chainId))));
        all.addAll(null == archive ? List.of() : archive.chains(chainId));
        return all;
    }

    List<EventStore> stores()
    {
        return stores;
    }

    /** Returns null if the CQL store was not read. */
    TableStore tables()
    {
        return tables;
    }

    /** More may be added while the sources are read. */
    List<String> failures()
    {
        return List.copyOf(failures);
    }

    /** Passes on the answers to {@code balance.operations} that were written since a time, if Kafka was read. */
    void answersSince(final long timeMs, final Consumer<ConsumerRecord<byte[], byte[]>> handler)
    {
        if (null != topics)
        {
            topics.answersSince(timeMs, handler);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(resources);
    }
}
