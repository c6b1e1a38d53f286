package io.lockstep.settlement.export;

import io.lockstep.settlement.checkpoint.CheckpointOptions;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.ToolCommandLine;
import org.agrona.IoUtil;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;

/**
 * The main class of export: writes daily record files, and verifies such files against the recorded events. Exit codes:
 * 0 on success, 1 when a file differs or the nodes cannot be read, 2 for an invalid command line.
 */
@Command(name = "ExportTool", mixinStandardHelpOptions = true,
    customSynopsis = {
        "ExportTool [--checkpoints DIR] trades|order-records|order-book|changes",
        "           CONFIG.properties DIR FROM TO [MIC [LEI [CODE=DTI,...]]]",
        "       ExportTool [--checkpoints DIR] check CONFIG.properties FILE.proof"},
    description = "Write a file for each UTC day from FROM to TO, such as 2026-12-31. With check, regenerate a file " +
        "from the recorded events, and compare it.")
public final class ExportTool implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private CheckpointOptions checkpoints;

    @Parameters(index = "0", paramLabel = "WHAT", hidden = true)
    private String what;

    @Parameters(index = "1", paramLabel = ToolCommandLine.CONFIG, hidden = true)
    private SettlementConfiguration configuration;

    @Parameters(index = "2", paramLabel = "DIR|FILE.proof", hidden = true)
    private Path path;

    /** FROM, TO, MIC, LEI and the DTIs. */
    @Parameters(index = "3..7", hidden = true)
    private List<String> rest = new ArrayList<>();

    private ExportTool()
    {
    }

    public static void main(final String[] args)
    {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine()
    {
        return ToolCommandLine.of(new ExportTool(), (failure) -> "export: " + failure);
    }

    @Override
    public Integer call() throws Exception
    {
        if ("check".equals(what) && rest.isEmpty())
        {
            return check(path);
        }
        final DailyExporter.Kind kind = Arrays.stream(DailyExporter.Kind.values())
            .filter((each) -> each.word.equals(what) && rest.size() >= 2).findFirst()
            .orElseThrow(() -> new ParameterException(spec.commandLine(), "The arguments fit neither form."));
        final LocalDate from = day("FROM", rest.get(0));
        final LocalDate to = day("TO", rest.get(1));
        if (to.isBefore(from))
        {
            throw new ConfigurationException("TO: must not be before " + from + ", but is " + to);
        }
        final LocalDate today = LocalDate.now(ZoneOffset.UTC);
        if (from.isAfter(today))
        {
            throw new ConfigurationException("FROM: must not be after today, " + today + ", but is " + from);
        }
        final ExportOptions options = ExportOptions.of(rest.size() > 2 ? mic(rest.get(2)) : "XXXX",
            rest.size() > 3 ? rest.get(3) : "", rest.size() > 4 ? rest.get(4) : "", ExportOptions.FORMAT);
        export(new DailyExporter(kind, path, options, from, to, Long.MAX_VALUE));
        return ExitCode.OK;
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

    private void export(final DailyExporter export) throws Exception
    {
        try (export; EventReplayer history = new EventReplayer(configuration))
        {
            history.read(export, checkpoints);
            export.finish(LocalDate.now(ZoneOffset.UTC));
        }
    }

    private int check(final Path proof) throws Exception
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
            export(new DailyExporter(
                kind, again, ExportOptions.of(stated), day, day, Long.parseLong(stated.getProperty("events.last"))));
            return compare(proof, again.resolve(proof.getFileName())) &
                compare(proof.resolveSibling(name), again.resolve(name)) ? ExitCode.OK : ExitCode.SOFTWARE;
        }
        finally
        {
            IoUtil.delete(again.toFile(), false);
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
}
