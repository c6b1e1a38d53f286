package io.lockstep.settlement.archive;

import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.ToolCommandLine;
import io.lockstep.settlement.source.MediaDriverLauncher;
import io.lockstep.settlement.verify.NodeArchiveReader;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The main class of {@code archive check}. It only reads. Exit codes: 0 when the archive is whole, 1 when a file is
 * missing, truncated, changed or foreign, 2 when it could not check everything.
 */
@Command(name = "ArchiveTool", mixinStandardHelpOptions = true, scope = ScopeType.INHERIT)
public final class ArchiveTool
{
    private static final int EXIT_FAULT = 1;
    private static final int EXIT_INCOMPLETE = 2;
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);

    private long printedNs = System.nanoTime();

    private ArchiveTool()
    {
    }

    public static void main(final String[] args)
    {
        System.exit(ToolCommandLine.of(new ArchiveTool(), Exception::toString).execute(args));
    }

    @Command(name = "check",
        description = "Check every file of the archive, and that the files lead from event 1 to the nodes' events.")
    int run(@Parameters(paramLabel = ToolCommandLine.CONFIG) final SettlementConfiguration configuration)
    {
        if (null == configuration.eventArchive())
        {
            throw new ConfigurationException("events.archive.dir: is not set, so there is no archive to check");
        }
        try
        {
            return check(configuration);
        }
        catch (final IOException | RuntimeException ex)
        {
            System.out.println("FAIL  archive readable: " + ex);
            return EXIT_INCOMPLETE;
        }
    }

    private int check(final SettlementConfiguration configuration) throws IOException
    {
        final ArchiveCheck check = new ArchiveCheck(new EventArchive(configuration.eventArchive()));
        check.checkFiles(this::printProgress);
        final String unreadable = checkHistory(check, configuration);
        check.notes().forEach((note) -> System.out.println("note  " + note));
        check.faults().forEach((fault) -> System.out.println("FAIL  " + fault));
        if (null != unreadable)
        {
            System.out.println("FAIL  nodes readable, without which a missing file is not found: " + unreadable);
        }
        final int exitCode = !check.faults().isEmpty() ? EXIT_FAULT : null == unreadable ? 0 : EXIT_INCOMPLETE;
        System.out.println((0 == exitCode ? "ok    " : "FAIL  ") + "archive: " + check.summary());
        return exitCode;
    }

    private void printProgress(final String progress)
    {
        if (System.nanoTime() - printedNs > PROGRESS_NS)
        {
            printedNs = System.nanoTime();
            System.err.println("archive: " + progress);
        }
    }

    /** Compares with the node that has deleted the most. Returns why no node could be read, or null. */
    private static String checkHistory(final ArchiveCheck check, final SettlementConfiguration configuration)
    {
        final String aeronDir = configuration.aeronDir() + "-archive-" + ProcessHandle.current().pid();
        final MediaDriver driver = MediaDriverLauncher.launchUnlessRunning(aeronDir, configuration.udp());
        final List<AeronArchive> connections = new ArrayList<>();
        final List<NodeTermReader> nodes = new ArrayList<>();
        final List<String> failures = new ArrayList<>();
        try
        {
            for (final String endpoint : configuration.clusterArchives().split(","))
            {
                try
                {
                    connections.add(0, new NodeArchiveReader(endpoint, configuration.clusterEgressHost(),
                        configuration.clusterKeyFile(), aeronDir).connect());
                    nodes.add(new NodeTermReader(connections.get(0), configuration.clusterEgressHost()));
                }
                catch (final IOException | AeronException ex)
                {
                    failures.add(endpoint + ": " + ex.getMessage());
                }
            }
            check.checkHistory(nodes.stream().max(Comparator.comparingLong(NodeTermReader::firstTerm))
                .orElseThrow(() -> new IOException(String.join("; ", failures))));
            return null;
        }
        catch (final IOException | AeronException ex)
        {
            return ex.getMessage();
        }
        finally
        {
            CloseHelper.quietCloseAll(connections);
            CloseHelper.quietClose(driver);
        }
    }
}
