package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code export} command: runs the bridge's export tool, which writes a file per day, and returns its exit code.
 */
@Command(
    name = "export",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Write what happened into files, one a day, in UTC. Beside each file stands a .proof, which names " +
        "the recorded events that it was made from.",
    footer = {
        "",
        "Examples:",
        "  deploy/lockstep export trades --from 2026-12-01 --to 2026-12-31 --out records",
        "  deploy/lockstep export check records/trades-2026-12-01.csv.proof"})
public final class ExportCommand extends SettlementTool
{
    @Mixin
    private InstanceOption instanceOption;

    @Parameters(index = "0", paramLabel = "WHAT",
        description = "trades: CSV. order-records: JSON, a record a line. order-book: the same as a document of " +
            "ISO 20022 auth.118. changes: who did what and why, in JSON. check: make a file again and compare.")
    private String what;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "For check: the .proof of the file.")
    private Path proof;

    @Option(names = "--from", paramLabel = "DAY", description = "First day, such as 2026-12-31. Default: today")
    private LocalDate from;

    @Option(names = "--to", paramLabel = "DAY", description = "Last day. Default: the first")
    private LocalDate to;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "records",
        description = "Folder of the files. Default: ${DEFAULT-VALUE}")
    private Path out;

    @Option(names = "--mic", paramLabel = "CODE", defaultValue = "XXXX",
        description = "Market identifier code of the venue. Default: ${DEFAULT-VALUE}")
    private String mic;

    @Option(names = "--lei", paramLabel = "CODE", description = "For order-book: the LEI of the venue's operator.")
    private String lei = "";

    @Option(names = "--dti", paramLabel = "ASSET=DTI", split = ",",
        description = "For order-book: the digital token identifier of an asset. Several: with commas.")
    private List<String> dtis = List.of();

    ExportCommand()
    {
    }

    @Override
    public Integer call()
    {
        final Instance instance = instanceOption.instance();
        final String tool = "io.lockstep.settlement.export.ExportTool";
        if ("check".equals(what))
        {
            if (null == proof)
            {
                throw new CommandFailure("check: which .proof file?");
            }
            return run(tool, what, configuration(instance), proof.toAbsolutePath().toString());
        }
        if (!what.matches("trades|order-records|order-book|changes"))
        {
            throw new CommandFailure("WHAT: must be trades, order-records, order-book, changes or check, not " + what);
        }
        final LocalDate first = null == from ? LocalDate.now(ZoneOffset.UTC) : from;
        return run(tool, what, configuration(instance), out.toAbsolutePath().toString(), first.toString(),
            (null == to ? first : to).toString(), mic, lei, String.join(",", dtis));
    }
}
