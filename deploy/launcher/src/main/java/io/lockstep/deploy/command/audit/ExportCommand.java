package io.lockstep.deploy.command.audit;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.BridgeOption;
import io.lockstep.deploy.command.BridgeTools;
import io.lockstep.deploy.process.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The {@code export} command: runs the bridge's export tool, which writes a file per day, and returns its exit code.
 */
@Command(
    name = "export",
    sortOptions = false,
    description = "Export records into one file per UTC day. Each file gets a .proof file, which identifies the " +
        "recorded events that it was derived from.",
    footer = {
        "",
        "Examples:",
        "  deploy/lockstep export trades --from 2026-12-01 --to 2026-12-31 --out records",
        "  deploy/lockstep export check records/trades-2026-12-01.csv.proof"})
public final class ExportCommand extends BaseCommand implements Callable<Integer>
{
    @Mixin
    private BridgeOption bridge;

    @Mixin
    private CheckpointsOption checkpoints;

    @Parameters(index = "0", paramLabel = "WHAT",
        description = "trades: CSV. order-records: JSON Lines. order-book: the order records as an ISO 20022 " +
            "auth.118 document. changes: the audit trail, in JSON. check: regenerate a file and compare it.")
    private String what;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "For check: the export's .proof file.")
    private Path proof;

    @Option(names = "--from", paramLabel = "DAY", description = "First day, such as 2026-12-31. Default: today")
    private LocalDate from;

    @Option(names = "--to", paramLabel = "DAY", description = "Last day, inclusive. Default: the first day")
    private LocalDate to;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "records",
        description = "Output directory. Default: ${DEFAULT-VALUE}")
    private Path out;

    @Option(names = "--mic", paramLabel = "CODE", defaultValue = "XXXX",
        description = "Market identifier code of the venue. Default: ${DEFAULT-VALUE}")
    private String mic;

    @Option(names = "--lei", paramLabel = "CODE", description = "For order-book: the LEI of the venue's operator.")
    private String lei = "";

    @Option(names = "--dti", paramLabel = "ASSET=DTI", split = ",",
        description = "For order-book: the digital token identifiers of assets, comma-separated.")
    private List<String> dtis = List.of();

    @Override
    public Integer call()
    {
        final String tool = "io.lockstep.settlement.export.ExportTool";
        if ("check".equals(what))
        {
            if (null == proof)
            {
                throw new CommandFailure("check: FILE is missing; pass a .proof file");
            }
            return BridgeTools.run(tool,
                checkpoints.before(what, bridge.file().toString(), proof.toAbsolutePath().toString()));
        }
        if (!what.matches("trades|order-records|order-book|changes"))
        {
            throw new CommandFailure("WHAT: must be trades, order-records, order-book, changes or check, not " + what);
        }
        final LocalDate first = null == from ? LocalDate.now(ZoneOffset.UTC) : from;
        return BridgeTools.run(tool, checkpoints.before(what, bridge.file().toString(),
            out.toAbsolutePath().toString(), first.toString(), (null == to ? first : to).toString(), mic, lei,
            String.join(",", dtis)));
    }
}
