package io.lockstep.settlement.export;

import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;

/**
 * The main class of export: writes daily record files, and verifies such files against the recorded events. Exit codes:
 * 0 on success, 1 when a file differs or the nodes cannot be read, 2 for an invalid command line.
 */
public final class ExportTool
{
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;
    private static final String USAGE = """
        Usage: ExportTool [--checkpoints DIR] trades|order-records|order-book|changes CONFIG.properties DIR FROM TO
                   [MIC [LEI [CODE=DTI,...]]]
                 write a file for each day from FROM to TO, such as 2026-12-31; days are in UTC
               ExportTool [--checkpoints DIR] check CONFIG.properties FILE.proof
                 regenerate the file from the recorded events, and compare""";

    private ExportTool()
    {
    }

    public static void main(final String[] args)
    {
        int exitCode = EXIT_FAILED;
        try
        {
            exitCode = run(args);
        }
        catch (final ConfigurationException ex)
        {
            System.err.println(ex.getMessage());
            exitCode = EXIT_USAGE;
        }
        catch (final NoSuchFileException ex)
        {
            System.err.println("no such file: " + ex.getFile());
        }
        catch (final Exception ex)
        {
            System.err.println("export: " + ex);
        }
        System.exit(exitCode);
    }

    private static int run(final String... args) throws Exception
    {
        return args.length > 2 && CheckpointFolder.OPTION.equals(args[0]) ?
            run(Path.of(args[1]), Arrays.copyOfRange(args, 2, args.length)) : run(null, args);
    }

    /** @param checkpointDir null for none. */
    private static int run(final Path checkpointDir, final String[] args) throws Exception
    {
        final DailyExporter.Kind kind = 0 == args.length ? null : kind(args[0]);
        if (null != kind && args.length >= 5 && args.length <= 8)
        {
            final SettlementConfiguration configuration = SettlementConfiguration.load(Path.of(args[1]));
            final LocalDate from = day("FROM", args[3]);
            final LocalDate to = day("TO", args[4]);
            if (to.isBefore(from))
            {
                throw new ConfigurationException("TO: must not be before " + from + ", but is " + to);
            }
            final LocalDate today = LocalDate.now(ZoneOffset.UTC);
            if (from.isAfter(today))
            {
                throw new ConfigurationException("FROM: must not be after today, " + today + ", but is " + from);
            }
            final ExportOptions options = ExportOptions.of(args.length > 5 ? mic(args[5]) : "XXXX",
                args.length > 6 ? args[6] : "", args.length > 7 ? args[7] : "", ExportOptions.FORMAT);
            export(configuration, checkpointDir,
                new DailyExporter(kind, Path.of(args[2]), options, from, to, Long.MAX_VALUE));
            return 0;
        }
        if (3 == args.length && "check".equals(args[0]))
        {
            return check(SettlementConfiguration.load(Path.of(args[1])), checkpointDir, Path.of(args[2]));
        }
        System.err.println(USAGE);
        return EXIT_USAGE;
    }

    private static DailyExporter.Kind kind(final String word)
    {
        return Arrays.stream(DailyExporter.Kind.values()).filter((kind) -> kind.word.equals(word)).findFirst()
            .orElse(null);
    }

    private static LocalDate day(final String name, final String text)
    {
        try
        {
            return LocalDate.parse(text);
        }
        catch (final DateTimeParseException ex)
        {
            throw new ConfigurationException(name + ": must be a day such as 2026-12-31, not " + text);
        }
    }

    private static String mic(final String text)
    {
        if (!text.matches("[A-Z0-9]{4}"))
        {
            throw new ConfigurationException("MIC: must be four capital letters or digits, not " + text);
        }
        return text;
    }

    private static void export(
        final SettlementConfiguration configuration, final Path checkpointDir, final DailyExporter export)
        throws Exception
    {
        try (export; EventReplayer history = new EventReplayer(configuration))
        {
            history.read(export, checkpointDir);
            export.finish(LocalDate.now(ZoneOffset.UTC));
        }
    }

    private static int check(final SettlementConfiguration configuration, final Path checkpointDir, final Path proof)
        throws Exception
    {
        final Properties stated = read(proof);
        final String name = stated.getProperty("file", "");
        final DailyExporter.Kind kind = Arrays.stream(DailyExporter.Kind.values())
            .filter((each) -> name.matches(each.word + "-\\d{4}-\\d{2}-\\d{2}" + each.ending.replace(".", "\\.")))
            .findFirst()
            .orElseThrow(() -> new ConfigurationException(proof + ": must be the .proof file of an export"));
        final LocalDate day = day("file", name.substring(kind.word.length() + 1, name.length() - kind.ending.length()));
        final Path again = Files.createTempDirectory("lockstep-export-");
        try
        {
            export(configuration, checkpointDir, new DailyExporter(
                kind, again, ExportOptions.of(stated), day, day, Long.parseLong(stated.getProperty("events.last"))));
            return compare(proof, again.resolve(proof.getFileName())) &
                compare(proof.resolveSibling(name), again.resolve(name)) ? 0 : EXIT_FAILED;
        }
        finally
        {
            delete(again);
        }
    }

    /** Reads a .proof file and validates the keys that {@link #check} needs. */
    static Properties read(final Path proof) throws IOException
    {
        final Properties stated = new Properties();
        try (InputStream in = Files.newInputStream(proof))
        {
            stated.load(in);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ConfigurationException(proof + ": must be the .proof file of an export: " + ex.getMessage());
        }
        for (final Map.Entry<String, String> rule : Map.of("file", "[a-z-]+-\\d{4}-\\d{2}-\\d{2}\\.[a-z]+",
            "events.last", "[0-9]{1,18}", "venue.mic", "([A-Z0-9]{4})?").entrySet())
        {
            final String value = stated.getProperty(rule.getKey());
            if (null == value || !value.matches(rule.getValue()))
            {
                throw new ConfigurationException(proof + ": must be the .proof file of an export; its " +
                    rule.getKey() + " is " + (null == value ? "missing" : value));
            }
        }
        return stated;
    }

    static boolean compare(final Path file, final Path made) throws IOException
    {
        final long difference = Files.exists(made) ? Files.mismatch(file, made) : 0;
        System.out.println(difference < 0 ? "ok    " + file + " matches the recorded events" :
            "FAIL  " + file + " differs from the recorded events at byte " + difference);
        return difference < 0;
    }

    private static void delete(final Path directory) throws IOException
    {
        try (var files = Files.list(directory))
        {
            for (final Path file : files.toList())
            {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
