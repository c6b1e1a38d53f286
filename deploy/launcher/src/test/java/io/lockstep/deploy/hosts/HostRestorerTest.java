package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.RestoreProcedure.Goal;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.settings.Defaults;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One host has a node, the bridge and a gateway. Its programs and the other hosts are simulated. */
@Timeout(30)
class HostRestorerTest
{
    private static final String ID = "id";
    private static final RestoreManifest MANIFEST = new RestoreManifest(ID, "backup", 1, 1, 1, 1);

    @TempDir
    private Path dir;
    private FakeHost host;
    private Path dataDir;
    private String failingStep = "";
    private int applyExitCode;
    private int pollsUntilOtherGatewayStops;
    private Map<String, Object> leader = Map.of();
    private boolean isFirstNodeStale;

    @BeforeEach
    void join()
    {
        host = new FakeHost(dir.resolve("root"), "192.0.2.10");
        host.join(TestClusters.bundle(dir.resolve("exchange"), TestClusters.full()
            .hosts(Role.GATEWAY, List.of("n0", "g2=192.0.2.21")).hosts(Role.BRIDGE, List.of("n0")), "n0"));
        host.actions.clear();
        dataDir = host.at("/var/lib/lockstep/node");
    }

    @Test
    void shouldWaitForAllGatewaysAndCorrectBeforeAnyStarts()
    {
        pollsUntilOtherGatewayStops = 1;
        host.write("/var/lib/lockstep/node/before-id/archive/file", "");

        assertEquals(0, restore(false));

        final List<String> done = List.of(actions().split(", "));
        for (final String stopped : List.of("disable gateway", "g2 is down", "disable bridge", "disable node"))
        {
            assertBefore(done, stopped, "--node");
        }
        assertBefore(done, "--bridge", "start bridge");
        assertBefore(done, "--old-data", "apply");
        assertBefore(done, "apply", "start gateway");
    }

    private static void assertBefore(final List<String> done, final String first, final String second)
    {
        assertTrue(done.contains(first) && done.lastIndexOf(first) < done.indexOf(second),
            () -> first + " before " + second + " in " + done);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--node", "--bridge", "apply"})
    void shouldResumeAfterAFailedStepAndStopNothingOnceItIsDone(final String step)
    {
        failingStep = step;
        assertThrows(CommandFailure.class, () -> restore(false));
        assertTrue(actions().endsWith(step));

        failingStep = "";
        restore(false);
        assertTrue(actions().endsWith("start node, --bridge, apply, start bridge, start gateway"));

        restore(false);
        assertEquals("start node, apply, start bridge, start gateway", actions());
    }

    @Test
    void shouldStopForAReviewAndReportOpenCorrections()
    {
        assertEquals(RestoreProcedure.OPEN, restore(true));
        assertTrue(actions().endsWith("--bridge"));

        applyExitCode = RestoreProcedure.OPEN;
        assertEquals(RestoreProcedure.OPEN, restore(false));
        assertTrue(actions().endsWith("start gateway"));
    }

    @Test
    void shouldPrepareOnceUntilTheNodesAreLostAgain()
    {
        restorer().prepare(dataDir, LogPoint.parse("64:0:0"));
        restorer().prepare(dataDir, LogPoint.parse("64:0:0"));
        assertEquals("stop node, --into", actions());
        restore(false);
        actions();
        restorer().prepare(dataDir, LogPoint.parse("64:0:0"));

        leader = Map.of();
        DirectoryTree.delete(dataDir);

        assertTrue(assertThrows(CommandFailure.class, () -> restore(false)).getMessage().contains("backup again"));
        assertEquals("", actions());
    }

    @ParameterizedTest
    @CsvSource({"V0_8, /mnt/events, true, true", "V0_8, none, true, false", "V0_8, /mnt/events, false, false",
        "V0_7, /mnt/events, , false"})
    void shouldLeaveOutOlderEventsOnlyIfNodesFetchThemAndReadersHaveAnArchive(
        final Defaults release, final String archive, final Boolean isInBackground, final boolean isLeftOut)
    {
        final DescriptionBuilder cluster = TestClusters.full().defaults(release).eventArchive(archive).backupTo("none");
        if (Boolean.FALSE.equals(isInBackground))
        {
            cluster.set("node.history.in.background=false");
        }
        host = new FakeHost(dir.resolve("other"), "192.0.2.10");
        host.join(TestClusters.bundle(dir.resolve("other-exchange"), cluster, "n0"));
        final List<String> words = new ArrayList<>();

        new HostRestorer(host, (processes) -> new SystemStatus(List.of()), (command) ->
        {
            words.addAll(command);
            return run(command);
        }, new Progress(System.out)).prepare(dir, null);

        assertEquals(isLeftOut, words.contains("--event-archive=" + archive), words::toString);
    }

    @Test
    void shouldScheduleTheJobsOfASiteThatWasHeld()
    {
        host = new FakeHost(dir.resolve("held"), "192.0.2.10");
        new HostJoiner(host, TestClusters.bundle(dir.resolve("site-b"),
            TestClusters.full().hosts(Role.BRIDGE, List.of("n0")).backupTo("/mnt/backups"), "n0"), (line) -> {})
            .install();
        dataDir = host.at("/var/lib/lockstep/node");

        assertEquals(0, restore(false));

        assertTrue(host.enabled.containsAll(List.of(UpkeepInstaller.BACKUP_TIMER, UpkeepInstaller.VERIFY_TIMER)));
    }

    @Test
    void shouldStopNothingForARequestThatCannotBeRight()
    {
        leader = Map.of("logPosition", 64L);

        assertThrows(CommandFailure.class, () -> restorer().prepare(dataDir, LogPoint.parse("64")));
        assertThrows(UsageFailure.class, () -> restorer().restore(ID, null, List.of(), Goal.DONE));
        assertThrows(CommandFailure.class, () -> restorer().promote(null));
        assertEquals("", actions());
    }

    @Test
    void shouldGoByTheMajorityBesideAStaleLeader()
    {
        isFirstNodeStale = true;
        leader = Map.of("logPosition", 64L);

        assertThrows(CommandFailure.class, () -> restorer().prepare(dataDir, LogPoint.parse("64")));
        assertEquals("", actions());
        restorer().prepare(dataDir, LogPoint.parse("128:0:0"));
        assertEquals("stop node, --into", actions());
        assertEquals(0, restore(false));
    }

    @Test
    void shouldNotTakeAStaleLeadersWordThatTheExchangeIsOpen()
    {
        isFirstNodeStale = true;
        final Iterator<String> closures = List.of("RESTORE", "NONE").iterator();

        new RestoreWaiter(new InstalledHost(host.root()).processes(), (nodes) ->
        {
            leader = Map.of("restoreId", ID, "closure", closures.next());
            return new SystemStatus(nodes.stream().map(this::poll).toList());
        }, new Progress(System.out)).awaitOpen(ID);

        assertEquals("NONE", leader.get("closure"));
    }

    /** The journal gains a million events with each poll. */
    @ParameterizedTest
    @CsvSource({"4000000, true, 0, false", "4000000, false, 9000000, false", "4000000, false, 8999999, true",
        "1500000, true, 9000000, true"})
    void shouldPassOverAJournalThatIsFarBehindOnlyIfOldDataHasAllEvents(
        final long sharedSeq, final boolean hasOldData, final long ownNodeSeq, final boolean isAwaited)
    {
        final long lastSeq = 9_000_000;
        leader = Map.of("eventSeq", lastSeq);
        final AtomicLong journaled = new AtomicLong();
        final List<ClusterProcess> all = new InstalledHost(host.root()).processes();
        final ClusterProcess bridge = all.stream().filter((it) -> Role.BRIDGE == it.role()).findFirst().orElseThrow();
        final ClusterProcess node = all.stream().filter((it) -> Role.NODE == it.role()).findFirst().orElseThrow();
        final Function<ClusterProcess, SystemStatus.Entry> pages = (process) ->
        {
            final Map<String, Object> page = new HashMap<>(poll(process).page());
            if (node == process)
            {
                page.put("eventSeq", ownNodeSeq);
            }
            if (bridge == process)
            {
                page.put("journal", Map.of("eventSeq", journaled.addAndGet(1_000_000)));
            }
            return new SystemStatus.Entry(process.name(), process.host(), 0, 0, "", page, true);
        };

        final long expectedSeq = new RestoreWaiter(all, (asked) -> new SystemStatus(asked.stream().map(pages).toList()),
            new Progress(System.out)).awaitJournal(bridge, sharedSeq, node, hasOldData);

        assertEquals(isAwaited, journaled.get() >= lastSeq);
        assertEquals(isAwaited ? 0 : lastSeq, expectedSeq);
    }

    private int restore(final boolean isReview)
    {
        return restorer().restore(ID, dir, List.of(), isReview ? Goal.RECORDED : Goal.DONE);
    }

    private HostRestorer restorer()
    {
        return new HostRestorer(host, (processes) -> new SystemStatus(processes.stream().map(this::poll).toList()),
            this::run, new Progress(System.out));
    }

    private SystemStatus.Entry poll(final ClusterProcess process)
    {
        boolean isUp = Role.NODE == process.role() ? !leader.isEmpty() :
            "n0".equals(process.host()) && host.run("systemctl", "is-active", process.role().unit()).isSuccess();
        if ("g2".equals(process.host()) && pollsUntilOtherGatewayStops >= 0)
        {
            isUp = pollsUntilOtherGatewayStops-- > 0;
            host.actions.add(isUp ? "g2 runs" : "g2 is down");
        }
        return new SystemStatus.Entry(process.name(), process.host(), 0, 0, isUp ? "" : "no answer: refused",
            Role.NODE == process.role() && isUp ? nodePage(process.index()) : Map.of(), true);
    }

    private Map<String, Object> nodePage(final int node)
    {
        final Map<String, Object> page = new HashMap<>(leader);
        page.putAll(Map.of("role", 1 == node ? "LEADER" : "FOLLOWER", "ready", true, "leadershipTermId", 1));
        if (0 == node && isFirstNodeStale)
        {
            page.putAll(Map.of("role", "LEADER", "leadershipTermId", 9, "restoreId", "", "logPosition", 256));
            page.put("closure", "NONE");
        }
        return page;
    }

    private int run(final List<String> command)
    {
        command.stream().map((word) -> word.split("=")[0])
            .filter((word) -> word.matches("--(into|node|bridge|old-data)|apply")).forEach(host.actions::add);
        if (command.contains(failingStep))
        {
            return 1;
        }
        if (command.contains("--node"))
        {
            MANIFEST.write(dataDir);
            leader = Map.of("restoreId", ID);
        }
        else if (command.contains("--into"))
        {
            final Path target = Path.of(command.get(command.indexOf("--into") + 1));
            NodeDataCopier.FOLDERS.forEach((folder) -> DurableFiles.write(target.resolve(folder).resolve("file"), ""));
            PreparedBackup.seal(target, MANIFEST);
        }
        return command.contains("apply") ? applyExitCode : 0;
    }

    private String actions()
    {
        final String text = String.join(", ", host.actions).replaceAll("lockstep-|\\.service", "");
        host.actions.clear();
        return text;
    }
}
