package io.lockstep.settlement.loss;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.ExchangeClient;
import io.lockstep.settlement.export.EventReplayer;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.source.MediaDriverLauncher;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The main class of {@code lockstep loss}. Exit codes: 0 on success, 1 on a failure, 2 for an invalid command line, 3
 * while corrections are open, 4 when there is no record.
 */
public final class LossTool
{
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_OPEN = 3;
    private static final int EXIT_NO_RECORD = 4;
    private static final int MAX_LINES = 50;
    private static final String USAGE = """
        Usage: LossTool record CONFIG.properties [--shared-seq N] [--sources journal,kafka,cql,archive]
                                                 [--journal DIR,...]
                 record what the sources hold beyond the restored cluster's history
               LossTool status CONFIG.properties [--shared-seq N]
                 list the open corrections
               LossTool apply CONFIG.properties ADMIN.key --by NAME
                 apply the open corrections to the closed exchange
               LossTool waive CONFIG.properties --by NAME --reason TEXT all|ID...
                 close corrections without applying them
               LossTool realign CONFIG.properties
                 have the bridge rebuild its journal and both stores""";

    private final SettlementConfiguration configuration;
    private final LossRecords records;
    private final PrintStream out;

    private LossTool(final SettlementConfiguration configuration, final PrintStream out)
    {
        this.configuration = configuration;
        this.out = out;
        records = new LossRecords(configuration.lossDir());
    }

    public static void main(final String[] args)
    {
        EventReplayer.keepLogOffOutput();
        System.exit(run(System.out, System.err, args));
    }

    static int run(final PrintStream out, final PrintStream err, final String... args)
    {
        try
        {
            if (args.length < 2 || !args[0].matches("record|status|apply|waive|realign"))
            {
                throw new ConfigurationException(USAGE);
            }
            return new LossTool(SettlementConfiguration.load(Path.of(args[1])), out)
                .run(args[0], List.of(args).subList(2, args.length));
        }
        catch (final ConfigurationException ex)
        {
            err.println(ex.getMessage());
            return EXIT_USAGE;
        }
        catch (final Exception ex)
        {
            err.println("loss: " + (ex instanceof LossException ? ex.getMessage() : ex.toString()));
            return EXIT_FAILED;
        }
    }

    private int run(final String verb, final List<String> rest) throws Exception
    {
        if ("status".equals(verb))
        {
            return status(new LossArguments(rest, "--shared-seq").sharedSeq());
        }
        try (FileChannel lock = FileChannel.open(Files.createDirectories(records.directory()).resolve("lock"),
            StandardOpenOption.CREATE, StandardOpenOption.WRITE))
        {
            if (null == lock.tryLock())
            {
                throw new LossException("another loss command is running on " + records.directory());
            }
            return switch (verb)
            {
                case "record" -> record(new LossArguments(rest, "--shared-seq", "--sources", "--journal"));
                case "apply" -> apply(new LossArguments(rest, "--by"));
                case "waive" -> waive(new LossArguments(rest, "--by", "--reason"));
                default -> realign();
            };
        }
    }

    private int record(final LossArguments arguments) throws Exception
    {
        final long sharedSeq = arguments.sharedSeq();
        final String wanted = arguments.option("--sources", "journal,kafka,cql,archive",
            "(journal|kafka|cql|archive)(,(journal|kafka|cql|archive))*",
            "journal, kafka, cql or archive, separated by commas");
        if ("archive".equals(wanted) && null == configuration.eventArchive())
        {
            throw new ConfigurationException("--sources: cannot be archive, because events.archive.dir is not set");
        }
        final List<Path> journals = journals(arguments.option("--journal", "", ".+", "folders"), wanted);
        try (LossSources sources = new LossSources())
        {
            // The sources are opened first: a running bridge adds to them what the cluster has by then.
            journals.forEach(sources::openJournal);
            if (wanted.contains("kafka"))
            {
                sources.openKafka(configuration);
            }
            if (wanted.contains("cql"))
            {
                sources.openCql(configuration);
            }
            if (wanted.contains("archive") && null != configuration.eventArchive())
            {
                sources.openArchive(configuration.eventArchive());
            }
            record(sources, sharedSeq);
        }
        status(LossRecorder.UNKNOWN);
        final List<LossRecord> all = records.all();
        out.println("record: " + all.get(all.size() - 1).folder());
        return 0;
    }

    private void record(final LossSources sources, final long sharedSeq) throws IOException
    {
        try (ClusterHistorySource cluster = new ClusterHistorySource(configuration);
            RestoredHistory restored = RestoredHistory.read(
                records.directory(), cluster, LossRecorder.UNKNOWN == sharedSeq ? Long.MAX_VALUE : sharedSeq))
        {
            final LossRecorder recorder = new LossRecorder(records, restored, sources);
            final List<LossRecord> made = recorder.record(sharedSeq);
            for (final LossRecord record : made)
            {
                out.print(Files.readString(record.folder().resolve(LossRecord.SUMMARY)));
            }
            if (made.isEmpty())
            {
                out.println("The sources that were read hold nothing that is not recorded:");
                recorder.reaches().forEach((line) -> out.println("  " + line));
                sources.failures().forEach((line) -> out.println("Unknown: " + line));
            }
        }
    }

    private List<Path> journals(final String others, final String wanted)
    {
        final List<Path> journals = new ArrayList<>();
        if (wanted.contains("journal"))
        {
            journals.add(configuration.journalDir());
        }
        for (final String other : others.isEmpty() ? new String[0] : others.split(","))
        {
            if (!Files.isDirectory(Path.of(other)))
            {
                throw new ConfigurationException("--journal: must be a bridge's journal.dir, not " + other);
            }
            journals.add(Path.of(other));
        }
        return journals;
    }

    private int status(final long sharedSeq) throws IOException
    {
        if (records.all().stream().noneMatch((record) -> record.sharedSeq() >= sharedSeq))
        {
            return noRecord();
        }
        int count = 0;
        for (final LossRecord record : records.all())
        {
            final CorrectionLog log = new CorrectionLog(record);
            final List<String> ids = log.openIds();
            if (!ids.isEmpty())
            {
                out.println(ids.size() + " open in " + record.folder().resolve(LossRecord.CORRECTIONS) + ":");
                ids.stream().limit(MAX_LINES).forEach((id) -> out.println("  " + log.describe(id)));
                out.print(ids.size() > MAX_LINES ? "  and " + (ids.size() - MAX_LINES) + " more\n" : "");
            }
            else if (Files.exists(record.folder().resolve(LossRecord.OPEN)))
            {
                // The mark pauses balance.operations, so the exchange must not open before it is gone.
                out.println("The last command on " + record.folder() + " was interrupted; run lockstep loss apply.");
                count++;
            }
            count += ids.size();
        }
        final LossRecord newest = records.all().get(records.all().size() - 1);
        if (!newest.isComplete())
        {
            out.println("The newest record is incomplete, so more may have been lost. See Unknown in " +
                newest.folder().resolve(LossRecord.SUMMARY));
        }
        out.println(0 == count ? "No correction is open." :
            "Close them with lockstep loss apply, or with lockstep loss waive.");
        return 0 == count ? 0 : EXIT_OPEN;
    }

    private int noRecord()
    {
        out.println(records.directory() + " has no record of this restore; make one with lockstep loss record");
        return EXIT_NO_RECORD;
    }

    private int apply(final LossArguments arguments) throws Exception
    {
        final String requestedBy = arguments.requestedBy();
        if (1 != arguments.words().size())
        {
            throw new ConfigurationException(USAGE);
        }
        if (records.hasOpenCorrections())
        {
            try (ClusterHistorySource cluster = new ClusterHistorySource(configuration);
                RestoredHistory restored = RestoredHistory.read(records.directory(), cluster, Long.MAX_VALUE))
            {
                apply(restored, Path.of(arguments.words().get(0)), requestedBy);
            }
        }
        return status(LossRecorder.UNKNOWN);
    }

    private void apply(final RestoredHistory restored, final Path keyFile, final String requestedBy) throws IOException
    {
        final String aeronDir = configuration.aeronDir() + "-loss-" + ProcessHandle.current().pid();
        final MediaDriver driver = MediaDriverLauncher.launchUnlessRunning(aeronDir, configuration.udp());
        try (CommandSender sender = new CommandSender((listener) -> ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(configuration.clusterIngress())
            .egressChannel("aeron:udp?endpoint=" + configuration.clusterEgressHost() + ":0|term-length=1m")
            .aeronDirectoryName(aeronDir)
            .keyFile(keyFile)
            .connectTimeoutNs(TimeUnit.SECONDS.toNanos(60))
            .listener(listener))))
        {
            final CorrectionApplier applier = new CorrectionApplier(restored, sender, requestedBy);
            for (final LossRecord record : records.all())
            {
                final boolean isOpen = Files.exists(record.folder().resolve(LossRecord.OPEN));
                if (isOpen && !record.belongsTo(restored))
                {
                    out.println(CorrectionApplier.undone(record));
                }
                else if (isOpen)
                {
                    out.println(record.name() + ": " + applier.apply(record).entrySet().stream()
                        .map((count) -> count.getValue() + " " + count.getKey().name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", ")));
                }
            }
        }
        finally
        {
            CloseHelper.quietClose(driver);
        }
    }

    private int waive(final LossArguments arguments) throws IOException
    {
        final String requestedBy = arguments.requestedBy();
        final String reason = arguments.option("--reason", null, ".*\\S.*", "one line of text");
        final Map<String, CorrectionLog> open = new LinkedHashMap<>();
        for (final LossRecord record : records.all())
        {
            final CorrectionLog log = new CorrectionLog(record);
            log.openIds().forEach((id) -> open.put(id, log));
        }
        final Set<String> ids =
            List.of("all").equals(arguments.words()) ? open.keySet() : new LinkedHashSet<>(arguments.words());
        final List<String> unknown = ids.stream().filter((id) -> !open.containsKey(id)).toList();
        if (arguments.words().isEmpty() || !unknown.isEmpty())
        {
            throw new ConfigurationException("ID: must be all, or the ids of open corrections, not " + unknown);
        }
        for (final String id : ids)
        {
            open.get(id).add(id, CorrectionLog.Outcome.WAIVED, requestedBy, reason);
        }
        for (final CorrectionLog log : new HashSet<>(open.values()))
        {
            log.sync();
        }
        out.println(ids.size() + " waived");
        status(LossRecorder.UNKNOWN);
        return 0;
    }

    private int realign() throws IOException
    {
        final List<LossRecord> all = records.all();
        if (all.isEmpty())
        {
            return noRecord();
        }
        for (final Path folder : EventJournal.generations(configuration.journalDir()))
        {
            try (JournalStore journal = new JournalStore(folder))
            {
                if (records.covers(journal.last()))
                {
                    EventJournal.release(folder);
                }
            }
        }
        final List<Path> marks = all.stream().filter((record) -> !record.ranges().isEmpty())
            .map((record) -> record.folder().resolve(LossRecord.REALIGNED)).filter(Files::notExists).toList();
        if (marks.isEmpty())
        {
            out.println("No record needs a rebuild of the stores. To force one: lockstep settlement --help");
            return 0;
        }
        Files.createDirectories(configuration.journalDir());
        for (final String sink : List.of("kafka", "cql"))
        {
            new SinkCommands(configuration.journalDir(), sink).issue(SinkCommands.Command.REBUILD, "");
        }
        for (final Path mark : marks)
        {
            Files.createFile(mark);
        }
        out.println("The bridge rebuilds Kafka's topics and the CQL store as soon as it runs.");
        return 0;
    }
}
