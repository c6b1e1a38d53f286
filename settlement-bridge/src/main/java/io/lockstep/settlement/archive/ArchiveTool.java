package io.lockstep.settlement.archive;

import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.source.MediaDriverLauncher;
import io.lockstep.settlement.verify.NodeArchiveReader;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The main class of {@code archive check}. It only reads. Exit codes: 0 when the archive is whole, 1 when a file is
 * missing, truncated, changed or foreign, 2 when it could not check everything.
 */
public final class ArchiveTool
{
    private static final int EXIT_FAULT = 1;
    private static final int EXIT_INCOMPLETE = 2;
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final String LOG_CONFIGURATION = "logback.configurationFile";
    private static final String USAGE = """
        Usage: ArchiveTool check CONFIG.properties
                 check every file of the event archive, and that the files lead from event 1 to the nodes' events""";

    private long printedNs = System.nanoTime();

    private ArchiveTool()
    {
    }

    public static void main(final String[] args)
    {
        System.getProperties().putIfAbsent(LOG_CONFIGURATION, "logback-verify.xml");
        int exitCode = EXIT_INCOMPLETE;
        try
        {
            if (2 != args.length || !"check".equals(args[0]))
            {
                throw new ConfigurationException(USAGE);
            }
            exitCode = new ArchiveTool().check(SettlementConfiguration.load(Path.of(args[1])));
        }
        catch (final ConfigurationException ex)
        {
            System.err.println(ex.getMessage());
        }
        catch (final IOException | RuntimeException ex)
        {
            System.out.println("FAIL  archive readable: " + ex);
        }
        System.exit(exitCode);
    }

    private int check(final SettlementConfiguration configuration) throws IOException
    {
        if (null == configuration.eventArchive())
        {
            throw new ConfigurationException("events.archive.dir: is not set, so there is no archive to check");
        }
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
