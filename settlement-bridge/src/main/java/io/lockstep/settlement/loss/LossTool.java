package io.lockstep.settlement.loss;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.ExchangeClient;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.sink.ToolCommandLine;
import io.lockstep.settlement.source.MediaDriverLauncher;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.settlement.sink.ToolCommandLine.CONFIG;

/**
 * The main class of {@code lockstep loss}. Exit codes: 0 on success, 1 on a failure, 2 for an invalid command line, 3
 * while corrections are open, 4 when there is no record, 5 when the cluster has lost changes again.
 */
@Command(name = "LossTool", mixinStandardHelpOptions = true, scope = ScopeType.INHERIT)
public final class LossTool
{
    private static final int EXIT_OPEN = 3;
    private static final int EXIT_NO_RECORD = 4;
    private static final int EXIT_LOST_AGAIN = 5;
    private static final int MAX_LINES = 50;

    private final PrintStream out;
    private SettlementConfiguration configuration;
    private LossRecords records;
    private FileChannel lock;

    private LossTool(final PrintStream out)
    {
        this.out = out;
    }

    public static void main(final String[] args)
    {
        System.exit(run(System.out, System.err, args));
    }

    static int run(final PrintStream out, final PrintStream err, final String... args)
    {
        final LossTool tool = new LossTool(out);
        try
        {
            return ToolCommandLine.of(tool, (ex) -> "loss: " + (ex instanceof LossException ? ex.getMessage() : ex))
                .setErr(new PrintWriter(err, true)).execute(args);
        }
        finally
        {
            CloseHelper.quietClose(tool.lock);
        }
    }

    private void open(final SettlementConfiguration bridge)
    {
        configuration = bridge;
        records = new LossRecords(bridge.lossDir());
    }

    private void openLocked(final SettlementConfiguration bridge) throws IOException
    {
        open(bridge);
        lock = FileChannel.open(Files.createDirectories(records.directory()).resolve("lock"),
            StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (null == lock.tryLock())
        {
            throw new LossException("another loss command is running on " + records.directory());
        }
    }

    private static void require(final String option, final String value, final String pattern, final String rule)
    {
        if (!value.matches(pattern))
        {
            throw new ConfigurationException(option + ": must be " + rule + ", not " + value);
        }
    }

    /** Surplus words are ignored, because scripts for release 0.6.0 may pass them. A mistyped option is not. */
    private static void requireNoOption(final List<String> surplus)
    {
        for (final String word : null == surplus ? List.<String>of() : surplus)
        {
            if (word.startsWith("--"))
            {
                throw new ConfigurationException(word + ": is not an option of this command; see --help");
            }
        }
    }

    private static void requireName(final String name)
    {
        require("--by", name, "[!-~&&[^,\"=+@-]][ -~&&[^,\"]]{0,63}",
            "a name of 1 to 64 ASCII characters, without commas and quotes");
    }

    @Command(name = "record", description = "Record what the sources hold beyond the restored cluster's history.")
    int record(
        @Parameters(index = "0", paramLabel = CONFIG) final SettlementConfiguration bridge,
        @Parameters(index = "1..*", hidden = true) final List<String> surplus,
        @Option(names = "--shared-seq", paramLabel = "N") final Long sharedSeq,
        @Option(names = "--last-seq", paramLabel = "N") final Long lastSeq,
        @Option(names = "--sources", paramLabel = "LIST", defaultValue = "journal,kafka,cql,archive")
        final String wanted,
        @Option(names = "--journal", paramLabel = "DIR,...", defaultValue = "") final String others,
        @Option(names = "--old-data", paramLabel = "DIR") final List<Path> oldData) throws IOException
    {
        requireNoOption(surplus);
        openLocked(bridge);
        require("--sources", wanted, "(journal|kafka|cql|archive)(,(journal|kafka|cql|archive))*",
            "journal, kafka, cql or archive, separated by commas");
        if ("archive".equals(wanted) && null == configuration.eventArchive())
        {
            throw new ConfigurationException("--sources: cannot be archive, because events.archive.dir is not set");
        }
        final List<Path> journals = journals(others, wanted);
        try (LossSources sources = new LossSources())
        {
            // Open the sources before reading the cluster, so that any event which a running bridge has added to them
            // is already in the cluster's history.
            journals.forEach(sources::openJournal);
            Stream.ofNullable(oldData).flatMap(List::stream).forEach(sources::addOldData);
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
            record(sources, null == sharedSeq ? LossRecorder.UNKNOWN : sharedSeq, null == lastSeq ? 0 : lastSeq);
        }
        status(LossRecorder.UNKNOWN);
        final List<LossRecord> all = records.all();
        out.println("record: " + all.getLast().folder());
        return 0;
    }

    private void record(final LossSources sources, final long sharedSeq, final long lastSeq) throws IOException
    {
        try (ClusterHistorySource cluster = new ClusterHistorySource(configuration);
            RestoredHistory restored = RestoredHistory.read(
                records.directory(), cluster, LossRecorder.UNKNOWN == sharedSeq ? Long.MAX_VALUE : sharedSeq))
        {
            final LossRecorder recorder = new LossRecorder(records, restored, sources).expecting(lastSeq);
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

    @Command(name = "status", description = "List the open corrections.")
    int status(
        @Parameters(index = "0", paramLabel = CONFIG) final SettlementConfiguration bridge,
        @Parameters(index = "1..*", hidden = true) final List<String> surplus,
        @Option(names = "--shared-seq", paramLabel = "N") final Long sharedSeq) throws IOException
    {
        requireNoOption(surplus);
        open(bridge);
        return status(null == sharedSeq ? LossRecorder.UNKNOWN : sharedSeq);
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
                // The marker file pauses balance.operations, so the exchange must not open until that file is gone.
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
            "They are open until they are applied or waived. See lockstep loss --help.");
        return 0 == count ? 0 : EXIT_OPEN;
    }

    @Command(name = "check", description = "As status, and check that the cluster has lost nothing since the record.")
    int check(@Parameters(paramLabel = CONFIG) final SettlementConfiguration bridge) throws IOException
    {
        open(bridge);
        final int exitCode = status(LossRecorder.UNKNOWN);
        if (0 != exitCode)
        {
            return exitCode;
        }
        try (LossSources sources = new LossSources())
        {
            sources.openJournal(configuration.journalDir());
            try (ClusterHistorySource cluster = new ClusterHistorySource(configuration);
                RestoredHistory restored = RestoredHistory.read(records.directory(), cluster, Long.MAX_VALUE))
            {
                final Optional<String> loss = new LossRecorder(records, restored, sources).findSecondLoss();
                loss.ifPresent((reason) -> out.println("But " + reason + "."));
                return loss.isPresent() ? EXIT_LOST_AGAIN : 0;
            }
        }
    }

    private int noRecord()
    {
        out.println(records.directory() + " has no record of this restore; make one with lockstep loss record");
        return EXIT_NO_RECORD;
    }

    @Command(name = "apply", description = "Apply the open corrections to the closed exchange.")
    int apply(
        @Parameters(paramLabel = CONFIG) final SettlementConfiguration bridge,
        @Parameters(paramLabel = "ADMIN.key") final Path keyFile,
        @Option(names = "--by", paramLabel = "NAME", required = true) final String requestedBy) throws IOException
    {
        openLocked(bridge);
        requireName(requestedBy);
        if (records.hasOpenCorrections() || RestoreToken.read(records.directory()).isPresent())
        {
            try (ClusterHistorySource cluster = new ClusterHistorySource(configuration);
                RestoredHistory restored = RestoredHistory.read(records.directory(), cluster, Long.MAX_VALUE))
            {
                apply(restored, keyFile, requestedBy);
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
            // The client retries, and the command reports what finally fails.
            .errorHandler((error) -> {})
            .aeronDirectoryName(aeronDir)
            .keyFile(keyFile)
            .connectTimeoutNs(TimeUnit.SECONDS.toNanos(60))
            .listener(listener))))
        {
            final CorrectionApplier applier = new CorrectionApplier(restored, sender, requestedBy);
            final boolean isClaimed = RestoreToken.read(records.directory()).filter(applier::claim).isPresent();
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
            if (isClaimed && !records.hasOpenCorrections())
            {
                applier.unlockKeys();
            }
        }
        finally
        {
            CloseHelper.quietClose(driver);
        }
    }

    @Command(name = "waive", description = "Close corrections without applying them.")
    int waive(
        @Parameters(index = "0", paramLabel = CONFIG) final SettlementConfiguration bridge,
        @Parameters(index = "1..*", arity = "1..*", paramLabel = "all|ID") final List<String> named,
        @Option(names = "--by", paramLabel = "NAME", required = true) final String requestedBy,
        @Option(names = "--reason", paramLabel = "TEXT", required = true) final String reason) throws IOException
    {
        openLocked(bridge);
        requireName(requestedBy);
        require("--reason", reason, ".*\\S.*", "one line of text");
        final Map<String, CorrectionLog> open = new LinkedHashMap<>();
        for (final LossRecord record : records.all())
        {
            final CorrectionLog log = new CorrectionLog(record);
            log.openIds().forEach((id) -> open.put(id, log));
        }
        final Set<String> ids = List.of("all").equals(named) ? open.keySet() : new LinkedHashSet<>(named);
        final List<String> unknown = ids.stream().filter((id) -> !open.containsKey(id)).toList();
        if (!unknown.isEmpty())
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

    @Command(name = "realign", description = "Have the bridge rebuild its journal and both stores.")
    int realign(
        @Parameters(index = "0", paramLabel = CONFIG) final SettlementConfiguration bridge,
        @Parameters(index = "1..*", hidden = true) final List<String> ignored,
        @Option(names = "--again", description = "Also if it was done before.") final boolean isAgain)
        throws IOException
    {
        openLocked(bridge);
        final List<LossRecord> all = records.all();
        if (all.isEmpty())
        {
            return noRecord();
        }
        for (final Path folder : EventJournal.generations(configuration.journalDir()))
        {
            try (JournalStore journal = new JournalStore(folder))
            {
                // A damaged journal does not qualify, because the events after the damage were not read.
                if (journal.damage().isEmpty() && records.covers(journal.last()))
                {
                    EventJournal.release(folder);
                }
            }
        }
        final List<Path> marks = all.stream().filter((record) -> !record.ranges().isEmpty())
            .map((record) -> record.folder().resolve(LossRecord.REALIGNED))
            .filter((mark) -> isAgain || Files.notExists(mark)).toList();
        if (marks.isEmpty())
        {
            out.println("No record needs a rebuild of the stores. To force one: lockstep settlement --help");
            return 0;
        }
        Files.createDirectories(configuration.journalDir());
        final Set<TableGroup> omitted = configuration.cqlOmittedGroups();
        // Undo by default only if the store has just the compact layout. An undo of the wide layout's orders is not
        // exact, and release 0.7.0 cannot write the store after an undo.
        final boolean hasOnlyPages = omitted.contains(TableGroup.ORDERS) && !omitted.contains(TableGroup.COMPACT);
        realign("kafka", configuration.isRealignedAtFork());
        realign("cql", configuration.isRealignedAtFork() || hasOnlyPages);
        for (final Path mark : marks)
        {
            Files.write(mark, new byte[0]);
        }
        out.println("The bridge " + (configuration.isRealignedAtFork() ? "undoes the lost history in" : "rebuilds") +
            " Kafka's topics and the CQL store as soon as it runs.");
        return 0;
    }

    private void realign(final String sink, final boolean isUndo)
    {
        new SinkCommands(configuration.journalDir(), sink)
            .issue(SinkCommands.Command.REBUILD, isUndo ? SinkCommands.UNDO : "");
    }
}
