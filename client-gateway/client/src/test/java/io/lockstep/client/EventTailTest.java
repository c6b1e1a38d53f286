package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The tail against real archives, each with the recording of one node. */
@Timeout(120)
@Tag("system")
class EventTailTest
{
    private static final EventScript SCRIPT = new EventScript(0x5EED, 300);
    @TempDir
    private static File driverFolder;
    private static MediaDriver driver;
    private static Aeron aeron;

    @TempDir
    private File folder;
    private final List<ArchiveNode> nodes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private EventScript expected = SCRIPT;
    private int deliveredCount;
    private RuntimeException handlerFailure;
    private boolean isLeaderPresent = true;
    private long nowNs;
    private EventTail tail;

    @BeforeAll
    static void launchDriver()
    {
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(new File(driverFolder, "aeron").getAbsolutePath())
            .threadingMode(ThreadingMode.SHARED)
            .dirDeleteOnShutdown(true));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    @AfterAll
    static void closeDriver()
    {
        CloseHelper.closeAll(aeron, driver);
    }

    @AfterEach
    void close()
    {
        CloseHelper.close(tail);
        nodes.forEach(ArchiveNode::delete);
    }

    @Test
    void shouldDeliverAllEventsThenFollowLive()
    {
        final ArchiveNode node = node();
        launch(Checkpoint.START);
        pollUntilProblems(1);
        assertProblem("STOPPED, it has no recording of events");
        problems.clear();
        node.record(0);
        Await.until(() -> "the empty recording is followed", () ->
        {
            tail.poll(10);
            return EventTail.State.FOLLOWING == tail.state();
        });
        problems.clear();
        node.append(SCRIPT, 0, 200);
        pollTo(200);
        assertEquals(SCRIPT.chainId(), tail.chainId());
        assertEquals(EventTail.State.FOLLOWING, tail.state());

        node.append(SCRIPT, 200, 300);
        pollTo(300);
        assertEquals(SCRIPT.checkpoint(300), tail.checkpoint());
        assertTrue(problems.isEmpty(), problems::toString);
    }

    @Test
    void shouldGoOnAtOtherNodeWhenTheOneThatIsReadIsClosed()
    {
        final ArchiveNode first = node();
        final ArchiveNode second = node();
        first.record(0);
        second.record(0);
        first.append(SCRIPT, 0, 150);
        second.append(SCRIPT, 0, 150);
        launch(Checkpoint.START);
        pollTo(150);
        assertEquals(0, tail.currentNode());

        first.close();
        second.append(SCRIPT, 150, 300);
        pollTo(300);
        assertEquals(1, tail.currentNode());
    }

    @Test
    void shouldComeBackToNodeThatWasClosed()
    {
        final ArchiveNode first = node();
        final ArchiveNode second = node().recorded(SCRIPT.head(150));
        first.recorded(SCRIPT.head(150));
        launch(Checkpoint.START);
        pollTo(150);
        first.close();
        pollUntilNode(1);
        second.close();
        first.start();
        first.record(0);
        first.append(SCRIPT, 0, 300);
        pollTo(300);
        assertEquals(0, tail.currentNode());
    }

    @Test
    void shouldMoveOnWhenArchiveHangs()
    {
        final ArchiveNode first = node();
        final ArchiveNode second = node();
        for (final ArchiveNode node : nodes)
        {
            node.record(0);
            node.append(SCRIPT, 0, 150);
        }
        launch(Checkpoint.START);
        pollTo(150);

        // On a busy machine the first connection can time out, so that the tail follows the second node.
        final int followed = tail.currentNode();
        (0 == followed ? first : second).hang();
        (0 == followed ? second : first).append(SCRIPT, 150, 300);
        pollTo(300);
        assertEquals(1 - followed, tail.currentNode());
        assertProblem("the archive stopped responding");
    }

    @Test
    void shouldMoveToThePreferredNodeWithoutATimeoutAndStillFailOver()
    {
        final ArchiveNode first = node().recorded(SCRIPT.head(100));
        node().recorded(SCRIPT);
        final ArchiveNode third = node().recorded(SCRIPT.head(200));
        final int[] preferred = {-1};
        tail = EventTail.launch(context(Checkpoint.START).nodeOrder(0, 2, 1).preferredNode(() -> preferred[0])
            .nodeTimeoutNs(SECONDS.toNanos(3_600)).stallTimeoutNs(SECONDS.toNanos(3_600)));
        pollTo(100);

        first.hang();
        preferred[0] = 2;
        pollTo(200);
        assertEquals(2, tail.currentNode());

        third.stopRecording();
        pollTo(300);
        assertEquals(1, tail.currentNode());
    }

    @Test
    void shouldMoveOnWhenRecordingStops()
    {
        final ArchiveNode first = node().recorded(SCRIPT.head(150));
        node().recorded(SCRIPT);
        launch(Checkpoint.START);
        pollTo(150);
        first.stopRecording();
        pollTo(300);
        assertEquals(1, tail.currentNode());
        assertProblem("left node 0 at eventSeq 150: UNREACHABLE, the replay ended");
    }

    @Test
    void shouldHealGapFromOtherNode()
    {
        node().recorded(SCRIPT.without(100));
        node().recorded(SCRIPT);
        launch(Checkpoint.START);
        pollTo(300);
        assertProblem("left node 0 at eventSeq 99: BROKEN, event 100 at position");
        assertProblem("has the wrong eventSeq: 101 expected=100");
    }

    @Test
    void shouldHealFlippedByteFromOtherNode()
    {
        node().recorded(SCRIPT.with(100, EventScript.flip(60)));
        node().recorded(SCRIPT);
        launch(Checkpoint.START);
        pollTo(300);
        assertProblem("left node 0 at eventSeq 99: BROKEN, event 100 at position");
        assertProblem("breaks the chain");
    }

    @Test
    void shouldHealTwoNodesFromEachOther()
    {
        node().recorded(SCRIPT.with(100, EventScript.flip(60)).with(250, EventScript.flip(60)));
        node().recorded(SCRIPT.with(200, EventScript.flip(60)));
        // On a busy machine a timeout would count as a fourth problem.
        tail = EventTail.launch(context(Checkpoint.START)
            .nodeTimeoutNs(SECONDS.toNanos(3_600)).stallTimeoutNs(SECONDS.toNanos(3_600)));
        pollTo(300);
        assertEquals(1, tail.currentNode());
        assertEquals(3, problems.size());
        assertTrue(problems.get(0).contains("left node 0 at eventSeq 99: BROKEN"), problems::toString);
        assertTrue(problems.get(1).contains("left node 1 at eventSeq 199: BROKEN"), problems::toString);
        assertTrue(problems.get(2).contains("left node 0 at eventSeq 249: BROKEN"), problems::toString);
    }

    @Test
    void shouldHaltWhenAllNodesBreakAtTheSamePlace()
    {
        node().recorded(SCRIPT.with(100, EventScript.flip(60)));
        node().recorded(SCRIPT.without(100));
        tail = EventTail.launch(context(Checkpoint.START).behindTimeoutNs(SECONDS.toNanos(60)));
        final TailHaltedException ex = assertThrows(TailHaltedException.class, () -> pollTo(300));

        assertEquals(99, deliveredCount);
        assertEquals(EventTail.State.HALTED, tail.state());
        assertEquals(SCRIPT.checkpoint(99), tail.checkpoint());
        assertTrue(ex.getMessage().startsWith("no node can continue after eventSeq 99 at position " +
            SCRIPT.endPosition(98) + ": node 0 (" + nodes.get(0).endpoint() + ") BROKEN, "), ex.getMessage());
        assertTrue(ex.getMessage().contains("; node 1 (" + nodes.get(1).endpoint() + ") BROKEN, "), ex.getMessage());
        assertThrows(TailHaltedException.class, () -> tail.poll(10));
    }

    @Test
    void shouldNotHaltWhileOneNodeThatMayHealIsDown()
    {
        node().recorded(SCRIPT.with(100, EventScript.flip(60)));
        final ArchiveNode second = node();
        second.close();
        launch(Checkpoint.START);
        pollTo(99);
        pollUntilProblems(6);
        second.start();
        second.recorded(SCRIPT);
        pollTo(300);
    }

    @Test
    void shouldResumeFromCheckpointMidStream()
    {
        node().recorded(SCRIPT);
        deliveredCount = 123;
        launch(SCRIPT.checkpoint(123));
        pollTo(300);
        assertEquals(0, tail.chainId());
    }

    @Test
    void shouldHaltWhenCheckpointIsOfAnotherChain()
    {
        node().recorded(SCRIPT);
        node().recorded(SCRIPT);
        deliveredCount = 123;
        final Checkpoint right = SCRIPT.checkpoint(123);
        launch(new Checkpoint(right.eventSeq(), right.position(), right.chainHash() + 1));
        final TailHaltedException ex = assertThrows(TailHaltedException.class, () -> pollTo(300));
        assertTrue(ex.getMessage().contains("breaks the chain"), ex.getMessage());
        assertEquals(123, deliveredCount);
    }

    @Test
    void shouldHaltWhenChainIsNotTheOneConfigured()
    {
        node().recorded(SCRIPT);
        tail = EventTail.launch(context(Checkpoint.START).chainId(99));
        final TailHaltedException ex = assertThrows(TailHaltedException.class, () -> pollTo(1));
        assertTrue(ex.getMessage().contains("chain id mismatch"), ex.getMessage());
    }

    @Test
    void shouldHaltWhenCheckpointIsAheadOfEveryNodeAndOnlyWhileThereIsALeader()
    {
        node().recorded(SCRIPT.head(100));
        node().recorded(SCRIPT.head(150));
        deliveredCount = 200;
        isLeaderPresent = false;
        launch(SCRIPT.checkpoint(200));
        final long startNs = System.nanoTime();
        pollUntilProblems(8);
        Await.until(() -> "the timeout passes", () ->
        {
            tail.poll(10);
            return System.nanoTime() - startNs > SECONDS.toNanos(2);
        });
        assertEquals(EventTail.State.CONNECTING, tail.state());

        isLeaderPresent = true;
        final TailHaltedException ex = assertThrows(TailHaltedException.class, () -> pollTo(201));
        assertTrue(ex.getMessage().contains("BEHIND, the recording is at " + SCRIPT.endPosition(99)), ex.getMessage());
        assertTrue(ex.getMessage().contains("BEHIND, the recording is at " + SCRIPT.endPosition(149)), ex.getMessage());
    }

    @Test
    void shouldWaitForNodeThatIsBehindToCatchUp()
    {
        final ArchiveNode node = node();
        node.record(0);
        node.append(SCRIPT, 0, 100);
        deliveredCount = 200;
        isLeaderPresent = false;
        launch(SCRIPT.checkpoint(200));
        pollUntilProblems(2);
        node.append(SCRIPT, 100, 300);
        pollTo(300);
    }

    @Test
    void shouldTakeTheRecordingThatCoversTheCheckpoint()
    {
        // A hole: the node lost a part, and records again from behind it.
        final ArchiveNode node = node();
        node.recorded(SCRIPT.head(50));
        node.stopRecording();
        node.record(SCRIPT.endPosition(99));
        node.append(SCRIPT, 100, 300);
        assertEquals(SCRIPT.endPosition(299), node.position());
        deliveredCount = 120;
        launch(SCRIPT.checkpoint(120));
        pollTo(300);
    }

    @Test
    void shouldHaltWhenEventsAfterCheckpointWerePurgedEverywhere()
    {
        final ArchiveNode node = node();
        node.record(SCRIPT.endPosition(99));
        node.append(SCRIPT, 100, 300);
        deliveredCount = 50;
        launch(SCRIPT.checkpoint(50));
        final TailHaltedException ex = assertThrows(TailHaltedException.class, () -> pollTo(51));
        assertTrue(ex.getMessage().contains("REJECTED, its recording starts at " + SCRIPT.endPosition(99)),
            ex.getMessage());
    }

    @Test
    void shouldCrossTermsAtTheComputedPositions()
    {
        expected = new EventScript(1, 90_000);
        assertTrue(expected.endPosition(expected.size() - 1) > EventStream.TERM_LENGTH);
        node().recorded(expected);
        launch(Checkpoint.START);
        pollTo(expected.size());
        assertEquals(expected.checkpoint(expected.size()), tail.checkpoint());
        assertTrue(problems.isEmpty(), problems::toString);
    }

    @Test
    void shouldDeliverEventAgainWhenHandlerThrows()
    {
        node().recorded(SCRIPT);
        launch(Checkpoint.START);
        pollTo(10);
        handlerFailure = new IllegalStateException("on purpose");
        final RuntimeException ex = assertThrows(IllegalStateException.class, () -> pollTo(300));
        assertEquals("on purpose", ex.getMessage());
        assertEquals(deliveredCount, tail.eventSeq());
        pollTo(300);
        assertTrue(problems.isEmpty(), problems::toString);
    }

    @Test
    void shouldNotGetInWithWrongSecret()
    {
        node().recorded(SCRIPT);
        tail = EventTail.launch(context(Checkpoint.START)
            .key(new PrincipalKey("bridge", "another secret of 32 bytes......".getBytes(StandardCharsets.US_ASCII))));
        pollUntilProblems(2);
        assertEquals(0, deliveredCount);
        assertEquals(EventTail.State.CONNECTING, tail.state());
        assertProblem("UNREACHABLE");
    }

    @Test
    void shouldPauseBetweenRoundsAndLongerEachTime()
    {
        // Without a recording a node answers at once, so only the pause keeps the tail from spinning.
        node();
        nowNs = 0;
        tail = EventTail.launch(context(Checkpoint.START).nanoClock(() -> nowNs));
        pollUntilProblems(1);
        assertPausesFor(MILLISECONDS.toNanos(50));
        pollUntilProblems(2);
        assertPausesFor(MILLISECONDS.toNanos(100));
        pollUntilProblems(3);
        assertPausesFor(MILLISECONDS.toNanos(100));
        pollUntilProblems(4);
    }

    private void assertPausesFor(final long pauseNs)
    {
        nowNs += pauseNs - 1;
        for (int i = 0; i < 1000; i++)
        {
            assertEquals(0, tail.poll(10));
        }
        nowNs += 1;
    }

    @Test
    void shouldTryNodesInTheOrderGivenWithItsOwnDriver()
    {
        node().recorded(SCRIPT);
        node().recorded(SCRIPT);
        tail = EventTail.launch(context(Checkpoint.START).aeron(null).nodeOrder(1, 0));
        assertEquals(1, tail.currentNode());
        pollTo(300);
        assertEquals(1, tail.currentNode());
        assertThrows(IllegalArgumentException.class,
            () -> EventTail.launch(context(Checkpoint.START).nodeOrder(1, 1)));
        assertThrows(IllegalArgumentException.class,
            () -> EventTail.launch(context(Checkpoint.START).archives("nohost")));
    }

    @Test
    void shouldReadDeletedEventsOfTheCurrentHistoryFromTheEventArchive() throws IOException
    {
        final EventArchive archive = archiveTwoTerms();
        final EventScript lost = expected.fork(100);
        archive.write(lost.file(0));
        archive.write(lost.file(1));

        for (final int eventSeq : new int[]{0, 5_000, expected.firstOfTerm(1), expected.firstOfTerm(2)})
        {
            deliveredCount = eventSeq;
            tail = EventTail.launch(context(expected.checkpoint(eventSeq)).eventArchive(archive.dir()));
            pollAcrossArchive(expected.firstOfTerm(2) + 50);
            assertEquals(expected.checkpoint(expected.firstOfTerm(2) + 50), tail.checkpoint());
            tail.close();
        }

        assertHaltsOn(archive, lost.checkpoint(200), archive.path(expected.file(0).name()) + " does not continue");
    }

    @Test
    void shouldSkipToTheOldestEventOfAnyNodeThatAnswers() throws IOException
    {
        archiveTwoTerms();
        node().close();
        final int oldest = expected.firstOfTerm(2) - 20;
        final ArchiveNode node = node();
        node.record(expected.endPosition(oldest - 1));
        node.append(expected, oldest, expected.firstOfTerm(2) + 50);

        assertSkipsTo(oldest, null);
    }

    @Test
    void shouldSkipOnlyWhatTheEventArchiveCannotSupply() throws IOException
    {
        final EventArchive archive = archiveTwoTerms();
        final Path first = archive.path(expected.file(0).name());
        Files.write(first, EventScript.flip(1_000).apply(Files.readAllBytes(first)));
        assertSkipsTo(expected.firstOfTerm(1), archive.dir());
        assertTrue(problems.stream().anyMatch((it) -> it.contains(first.toString())), problems::toString);

        Files.delete(first);
        assertSkipsTo(expected.firstOfTerm(1), archive.dir());

        assertSkipsTo(expected.firstOfTerm(2), archive.dir().resolve("not mounted"));

        Files.delete(archive.path(expected.file(1).name()));
        assertSkipsTo(expected.firstOfTerm(2), archive.dir());
    }

    /** The handler checks that each later event arrives. */
    private void assertSkipsTo(final int oldestIndex, final Path archive)
    {
        CloseHelper.close(tail);
        final int lastSeq = expected.firstOfTerm(2) + 50;
        deliveredCount = oldestIndex + 1;
        tail = EventTail.launch(context(Checkpoint.START).eventArchive(archive).skipDeletedEvents(true)
            .behindTimeoutNs(SECONDS.toNanos(30)));

        pollAcrossArchive(lastSeq);
        assertEquals(expected.checkpoint(lastSeq), tail.checkpoint());
    }

    @Test
    void shouldNameAnArchiveFileThatCannotBeUsed() throws IOException
    {
        final EventArchive archive = archiveTwoTerms();
        final Path file = archive.path(expected.file(0).name());
        final byte[] bytes = Files.readAllBytes(file);

        Files.write(file, EventScript.flip(bytes.length - 100).apply(bytes));
        assertHaltsOn(archive, Checkpoint.START, file + " is truncated or changed");

        Files.delete(file);
        archive.write(expected.fork(100).file(0));
        assertHaltsOn(archive, Checkpoint.START, ".events is missing; 000000000-1-");

        Files.delete(archive.dir().resolve(EventArchive.MARKER));
        assertHaltsOn(archive, Checkpoint.START, "mount the store");
        assertEquals(0, deliveredCount);
    }

    @Test
    void shouldNameAMissingArchiveFileWithoutHaltingWhileANodeIsDown() throws IOException
    {
        final EventArchive archive = archiveTwoTerms();
        node().close();
        Files.delete(archive.path(expected.file(0).name()));
        tail = EventTail.launch(context(Checkpoint.START).eventArchive(archive.dir()));

        Await.until(() -> "both nodes fail: " + problems, () -> tail.poll(1) >= 0 &&
            null != tail.refusal() && problems.getLast().contains("UNREACHABLE"));
        assertTrue(tail.refusal().matches("node 0 BROKEN, .*events is missing"), tail.refusal());

        archive.write(expected.file(0));
        pollAcrossArchive(1);
        assertNull(tail.refusal());
    }

    /** Starts a node that has deleted two terms, and has 50 events of the third. */
    private EventArchive archiveTwoTerms() throws IOException
    {
        expected = new EventScript(0x5EED, 160_000);
        final EventArchive archive = new EventArchive(Files.createDirectories(folder.toPath().resolve("events")));
        Files.createFile(archive.dir().resolve(EventArchive.MARKER));
        archive.write(expected.file(0));
        archive.write(expected.file(1));
        final ArchiveNode node = node();
        node.record(2L * EventStream.TERM_LENGTH);
        node.append(expected, expected.firstOfTerm(2), expected.firstOfTerm(2) + 50);
        return archive;
    }

    private void pollAcrossArchive(final int eventSeq)
    {
        Await.until(() -> "event " + eventSeq + ", at " + deliveredCount + ": " + problems, () ->
        {
            tail.poll(100_000);
            return deliveredCount >= eventSeq;
        });
    }

    private void assertHaltsOn(final EventArchive archive, final Checkpoint checkpoint, final String part)
    {
        CloseHelper.close(tail);
        tail = EventTail.launch(context(checkpoint).eventArchive(archive.dir()));
        final String message =
            assertThrows(TailHaltedException.class, () -> pollAcrossArchive(Integer.MAX_VALUE)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private ArchiveNode node()
    {
        final ArchiveNode node = new ArchiveNode(new File(folder, "node-" + nodes.size()));
        nodes.add(node);
        return node;
    }

    private EventTail.Context context(final Checkpoint checkpoint)
    {
        return new EventTail.Context()
            .archives(nodes.stream().map(ArchiveNode::endpoint).collect(Collectors.joining(",")))
            .aeron(aeron)
            .key(ArchiveNode.KEY)
            .checkpoint(checkpoint)
            .handler(this::onEvent)
            .errorHandler((throwable) -> problems.add(throwable.getMessage()))
            .leaderPresent(() -> isLeaderPresent)
            .nodeTimeoutNs(SECONDS.toNanos(1))
            .stallTimeoutNs(MILLISECONDS.toNanos(300))
            .behindTimeoutNs(SECONDS.toNanos(1))
            .maxBackoffNs(MILLISECONDS.toNanos(100));
    }

    private void launch(final Checkpoint checkpoint)
    {
        tail = EventTail.launch(context(checkpoint));
    }

    private void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long chainHash)
    {
        final RuntimeException failure = handlerFailure;
        if (null != failure)
        {
            handlerFailure = null;
            throw failure;
        }
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        assertTrue(Arrays.equals(expected.event(deliveredCount).byteArray(), bytes), "event " + eventSeq);
        assertEquals(deliveredCount + 1, eventSeq);
        assertEquals(expected.endPosition(deliveredCount), endPosition);
        assertEquals(expected.chainHash(deliveredCount), chainHash);
        deliveredCount++;
    }

    private void pollTo(final int eventSeq)
    {
        Await.until(() -> "event " + eventSeq + ", at " + deliveredCount + ": " + problems, () ->
        {
            tail.poll(10);
            return deliveredCount >= eventSeq;
        });
    }

    private void pollUntilNode(final int nodeId)
    {
        assertNotEquals(nodeId, tail.currentNode());
        Await.until(() -> "node " + nodeId + ": " + problems, () ->
        {
            tail.poll(10);
            return nodeId == tail.currentNode() && EventTail.State.FOLLOWING == tail.state();
        });
    }

    private void pollUntilProblems(final int count)
    {
        Await.until(() -> count + " problems: " + problems, () ->
        {
            tail.poll(10);
            return problems.size() >= count;
        });
    }

    private void assertProblem(final String part)
    {
        assertTrue(problems.stream().anyMatch((problem) -> problem.contains(part)), problems::toString);
    }
}
