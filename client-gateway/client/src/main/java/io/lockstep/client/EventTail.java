package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.util.Threads;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Replays the recorded event stream from a checkpoint and then follows it live, from one node's archive at a time.
 * <p>
 * The tail verifies every event: its {@code eventSeq} is the next one, its position is the one that {@link
 * io.lockstep.sbe.EventStream} computes, and its chain hash follows from the previous event. If a check fails, or the
 * node is unreachable, stopped, stalled or behind, the tail fails over to the next node at the same checkpoint. It
 * never skips an event unless {@linkplain Context#skipDeletedEvents told to}: if no node can continue, it halts.
 * <p>
 * Events that a node has deleted are read from the {@linkplain Context#eventArchive(Path) event archive}, with the same
 * checks.
 * <p>
 * <b>Threading:</b> one thread owns the tail and calls {@link #poll(int)} in its duty cycle. Events are verified in
 * place, without copying, and nothing is allocated while the tail follows a node. The tail starts a thread only to read
 * the event archive's files.
 */
public final class EventTail implements AutoCloseable
{
    private final Context context;
    private final PrincipalKey key;
    private final AeronConnection connection;
    private final EventHandler handler;
    private final ControlledFragmentHandler fragmentHandler = this::onFragment;
    private final NodeSelector selector;
    private ChainVerifier verifier;
    private State state = State.CONNECTING;
    private ArchiveReplayer node;
    private ArchivedEventCursor archived;
    private ExecutorService fileLoader;
    /** Whether reading the event archive has failed. The next skip over deleted events then ignores the archive. */
    private boolean hasArchiveFailed;
    private long followingSinceNs;
    private int preferredNode = Aeron.NULL_VALUE;
    private String problem;
    private Throwable handlerFailure;
    private String haltMessage;

    private EventTail(final Context context, final PrincipalKey key)
    {
        this.context = context;
        this.key = key;
        final String[] endpoints = context.archives.split(",");
        selector = new NodeSelector(endpoints, context.concludeOrder(endpoints.length), context.maxBackoffNs,
            context.nanoClock().nanoTime());
        handler = context.handler;
        verifier = new ChainVerifier(context.checkpoint, context.chainId);
        connection = new AeronConnection(
            context.aeron(), context.aeronDirectoryName(), "lockstep-tail", context.errorHandler());
        connection.aeron();
    }

    /** The lifecycle state of a tail. */
    public enum State
    {
        /** Searching for a node that can continue the stream. */
        CONNECTING,
        /** Reading from a node. */
        FOLLOWING,
        /** No node can continue the stream. This state is final. */
        HALTED,
        /** Closed by its owner. This state is final. */
        CLOSED
    }

    /**
     * Creates a tail at the context's checkpoint. It connects while it is polled, so nodes may be down at this point.
     *
     * @throws IllegalArgumentException if the configuration is incomplete or invalid.
     */
    public static EventTail launch(final Context context)
    {
        context.validate();
        return new EventTail(context, context.concludeKey());
    }

    /**
     * Delivers the next events to the handler, and maintains the connection.
     *
     * @param fragmentLimit the maximum number of events to deliver.
     * @return the work count; at 0 the caller may idle.
     * @throws TailHaltedException if no node can continue after the checkpoint; every later call throws too.
     */
    public int poll(final int fragmentLimit)
    {
        if (State.CLOSED == state)
        {
            return 0;
        }
        if (State.HALTED == state)
        {
            throw new TailHaltedException(haltMessage);
        }

        final long nowNs = context.nanoClock().nanoTime();
        followPreference(nowNs);
        final boolean isBetweenNodes = null == node && null == archived;
        if (isBetweenNodes && !selector.isDue(nowNs))
        {
            return 0;
        }
        // Outside the try block: failing over to another node does not help if the media driver is unreachable.
        final Aeron aeron = isBetweenNodes ? connection.aeron() : null;
        int workCount;
        try
        {
            workCount = isBetweenNodes ? attempt(aeron, nowNs) :
                null == archived ? pollNode(nowNs, fragmentLimit) : pollArchived(nowNs, fragmentLimit);
        }
        catch (final NodeFailoverException ex)
        {
            failOver(nowNs, ex.failureReason(), ex.getMessage());
            workCount = 1;
        }
        catch (final AeronException | IllegalArgumentException | IllegalStateException ex)
        {
            failOver(nowNs, NodeFailureReason.UNREACHABLE, ex.toString());
            workCount = 1;
        }
        rethrowHandlerFailure();
        return workCount;
    }

    /** Returns the node being read or tried, as an index into the list of archives. */
    public int currentNode()
    {
        return selector.currentNode();
    }

    /**
     * Returns a checkpoint of the last delivered event, from which a tail can resume. To avoid the allocation, use
     * {@link #eventSeq()}, {@link #position()} and {@link #chainHash()}.
     */
    public Checkpoint checkpoint()
    {
        return new Checkpoint(eventSeq(), position(), chainHash());
    }

    /** Returns the sequence of the last delivered event; 0 before the first. */
    public long eventSeq()
    {
        return verifier.eventSeq();
    }

    /** Returns the stream position after the last delivered event, in bytes; 0 before the first. */
    public long position()
    {
        return verifier.position();
    }

    /** Returns the unsigned chain hash of the last delivered event; 0 before the first. */
    public long chainHash()
    {
        return verifier.chainHash();
    }

    /** Returns the unsigned chain id, as configured or read from the first event; 0 while it is unknown. */
    public long chainId()
    {
        return verifier.chainId();
    }

    public State state()
    {
        return state;
    }

    /**
     * Returns whether the tail follows a node, and has delivered all events that the node had when the tail connected.
     * The node itself may be behind the cluster.
     */
    public boolean isCaughtUp()
    {
        return null != node && node.isCaughtUp();
    }

    /**
     * Returns why a node that answers cannot supply the next event, such as a damaged file of the event archive; null
     * if no node has refused since the last event. The tail does not halt for this while another node is unreachable.
     */
    public String refusal()
    {
        return selector.refusal();
    }

    /** Disconnects from the node and releases all resources. */
    public void close()
    {
        state = State.CLOSED;
        leaveNode();
        CloseHelper.quietClose(connection);
        if (null != fileLoader)
        {
            fileLoader.shutdown();
        }
    }

    private void leaveNode()
    {
        CloseHelper.quietCloseAll(node, archived);
        node = null;
        archived = null;
    }

    /**
     * Switches to the preferred node, but only when the preference changes. The tail can thus still fail over from a
     * preferred node that is unusable.
     */
    private void followPreference(final long nowNs)
    {
        final int preferred = context.preferredNode.getAsInt();
        if (preferred != preferredNode && null == archived)
        {
            preferredNode = preferred;
            if (selector.select(preferred, nowNs))
            {
                leaveNode();
                state = State.CONNECTING;
            }
        }
    }

    private int attempt(final Aeron aeron, final long nowNs)
    {
        node = new ArchiveReplayer(
            context, aeron, key, selector.currentEndpoint(), verifier.position(), EventStream.STREAM_ID, nowNs);
        selector.onAttempt();
        if (hasArchiveFailed)
        {
            node.ignoreEventArchive();
        }
        return 1;
    }

    private int pollNode(final long nowNs, final int fragmentLimit)
    {
        if (connection.isClosed())
        {
            throw new NodeFailoverException(NodeFailureReason.UNREACHABLE, "the Aeron client was closed");
        }
        if (!node.isFollowing())
        {
            connection.onHandshake();
            final int workCount = node.poll(nowNs);
            if (node.isFollowing())
            {
                state = State.FOLLOWING;
                followingSinceNs = nowNs;
            }
            return workCount;
        }

        if (node.isAhead())
        {
            if (context.skipsDeletedEvents && !selector.hasOldestEvents(node.oldestPosition()))
            {
                throw new NodeFailoverException(
                    NodeFailureReason.REJECTED, "its recording starts at " + node.oldestPosition());
            }
            return node.needsAnchor() ? pollAnchor(nowNs) : skipToFirstEvent(nowNs);
        }
        final int received = node.image().controlledPoll(fragmentHandler, fragmentLimit);
        connection.onReceived(received);
        if (null != problem)
        {
            final String detail = problem;
            problem = null;
            throw new NodeFailoverException(NodeFailureReason.BROKEN, detail);
        }
        if (null != handlerFailure)
        {
            return received;
        }
        final int workCount = received + node.pollFollowing(nowNs, verifier.position(), received);
        if (received > 0 || nowNs - followingSinceNs > context.stallTimeoutNs)
        {
            selector.onProgress(nowNs);
        }
        return workCount;
    }

    /** Waits for the first event that the node has. Its hash selects the current history among the archive's files. */
    private int pollAnchor(final long nowNs)
    {
        final long endPosition = node.startPosition();
        node.image().poll((buffer, offset, length, header) -> archived = new ArchivedEventCursor(
            new EventArchive(context.eventArchive), fileLoader(), verifier.position(), endPosition,
            EventFile.hashOf(buffer, offset, length), context.skipsDeletedEvents, nowNs), 1);
        if (null == archived)
        {
            return node.pollFollowing(nowNs, endPosition, 0);
        }
        CloseHelper.quietClose(node);
        node = null;
        return 1;
    }

    /** Takes the first event that the node has as the checkpoint, and connects again. */
    private int skipToFirstEvent(final long nowNs)
    {
        final int received = node.image().poll(
            (buffer, offset, length, header) -> skipTo(buffer, offset, length, header.position()), 1);
        if (0 == received)
        {
            return node.pollFollowing(nowNs, node.startPosition(), 0);
        }
        leaveNode();
        state = State.CONNECTING;
        return 1;
    }

    /**
     * Makes this event the checkpoint without delivering it, because it cannot be verified without its predecessor's
     * hash.
     */
    private void skipTo(final DirectBuffer buffer, final int offset, final int length, final long endPosition)
    {
        final Checkpoint checkpoint =
            new Checkpoint(EventFile.eventSeqOf(buffer, offset), endPosition, EventFile.hashOf(buffer, offset, length));
        verifier = new ChainVerifier(checkpoint, verifier.chainId());
        selector.onEvent();
        hasArchiveFailed = false;
    }

    /** All attempts share one loader thread, so a hung file store blocks at most that thread. */
    private ExecutorService fileLoader()
    {
        if (null == fileLoader)
        {
            fileLoader = Executors.newSingleThreadExecutor((task) -> Threads.daemon("lockstep-tail-files", task));
        }
        return fileLoader;
    }

    private int pollArchived(final long nowNs, final int fragmentLimit)
    {
        final ArchivedEventCursor cursor = archived;
        int count = 0;
        // The handler may close the tail.
        while (count < fragmentLimit && null == handlerFailure && null != archived)
        {
            final EventFile file = seekArchived(cursor, nowNs);
            if (null == file)
            {
                break;
            }
            if (context.skipsDeletedEvents && EventFile.eventSeqOf(file.buffer(), file.offset()) > eventSeq() + 1)
            {
                skipTo(file.buffer(), file.offset(), file.length(), file.position());
            }
            else if (deliver(
                file.buffer(), file.offset(), file.length(), file.position(), FrameDescriptor.UNFRAGMENTED))
            {
                count++;
                selector.onProgress(nowNs);
            }
            if (null != problem)
            {
                final String detail = cursor.path() + " does not continue the stream: " + problem;
                problem = null;
                throw new NodeFailoverException(NodeFailureReason.BROKEN, detail);
            }
            if (null != archived && cursor.isDone(verifier.position()))
            {
                leaveNode();
                state = State.CONNECTING;
            }
        }
        return count;
    }

    private EventFile seekArchived(final ArchivedEventCursor cursor, final long nowNs)
    {
        try
        {
            return cursor.seek(verifier.position(), nowNs);
        }
        finally
        {
            for (String fault = cursor.pollSkippedFile(); null != fault; fault = cursor.pollSkippedFile())
            {
                context.errorHandler().onError(
                    new AeronException("skipped a file of the event archive: " + fault, AeronException.Category.WARN));
            }
        }
    }

    private ControlledFragmentHandler.Action onFragment(
        final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        return deliver(buffer, offset, length, header.position(), header.flags()) ?
            ControlledFragmentHandler.Action.CONTINUE : ControlledFragmentHandler.Action.ABORT;
    }

    /** Returns false if the event fails a check, or the handler throws. */
    private boolean deliver(
        final DirectBuffer buffer, final int offset, final int length, final long endPosition, final byte flags)
    {
        problem = verifier.verify(buffer, offset, length, endPosition, flags);
        if (null != problem)
        {
            return false;
        }
        try
        {
            handler.onEvent(
                buffer, offset, length, verifier.eventSeq() + 1, verifier.nextPosition(), verifier.nextChainHash());
        }
        catch (final Throwable ex)
        {
            // Aeron would swallow the exception, so save it and rethrow it from poll().
            handlerFailure = ex;
            return false;
        }
        verifier.accept();
        selector.onEvent();
        return true;
    }

    private void rethrowHandlerFailure()
    {
        final Throwable failure = handlerFailure;
        if (null != failure)
        {
            handlerFailure = null;
            LangUtil.rethrowUnchecked(failure);
        }
    }

    private void failOver(final long nowNs, final NodeFailureReason failureReason, final String detail)
    {
        final boolean skipsArchive = context.skipsDeletedEvents && null != archived;
        leaveNode();
        state = State.CONNECTING;
        if (skipsArchive)
        {
            hasArchiveFailed = true;
            context.errorHandler().onError(new AeronException(
                "left the event archive at eventSeq " + eventSeq() + ": " + detail, AeronException.Category.WARN));
            return;
        }
        selector.onFailure(failureReason, detail);
        context.errorHandler().onError(new AeronException(
            "left node " + currentNode() + " at eventSeq " + eventSeq() + ": " + failureReason + ", " + detail,
            AeronException.Category.WARN));
        if (selector.shouldHalt(nowNs, context.behindTimeoutNs, context.leaderPresent))
        {
            halt();
        }
        selector.next(nowNs);
    }

    private void halt()
    {
        final StringBuilder message = new StringBuilder("no node can continue after eventSeq ")
            .append(eventSeq()).append(" at position ").append(position()).append(':');
        selector.describe(message);
        haltMessage = message.toString();
        state = State.HALTED;
        throw new TailHaltedException(haltMessage);
    }

    /** The configuration of a tail. A context is mutable, and serves one tail. */
    public static final class Context extends ConnectionContext<Context>
    {
        private String archives;
        private Path eventArchive;
        private boolean skipsDeletedEvents;
        private int[] nodeOrder = {};
        private IntSupplier preferredNode = () -> Aeron.NULL_VALUE;
        private String responseHost = "";
        private int controlStreamId = 10;
        private Checkpoint checkpoint = Checkpoint.START;
        private long chainId;
        private EventHandler handler;
        private BooleanSupplier leaderPresent = () -> true;
        private long nodeTimeoutNs = TimeUnit.SECONDS.toNanos(5);
        private long stallTimeoutNs = TimeUnit.SECONDS.toNanos(1);
        private long behindTimeoutNs = TimeUnit.SECONDS.toNanos(30);
        private long maxBackoffNs = TimeUnit.SECONDS.toNanos(1);

        @Override
        Context self()
        {
            return this;
        }

        /** Sets the nodes' archive control endpoints, in node id order: {@code host:port,host:port,…}. Required. */
        public Context archives(final String archives)
        {
            this.archives = archives;
            return this;
        }

        String archives()
        {
            return archives;
        }

        /**
         * Sets the folder of the event archive, which has the events that the nodes have deleted. The default, null,
         * means that only the nodes are read.
         */
        public Context eventArchive(final Path eventArchive)
        {
            this.eventArchive = eventArchive;
            return this;
        }

        Path eventArchive()
        {
            return eventArchive;
        }

        /**
         * Lets the tail skip events that neither a node nor the event archive supplies. It tries each node once, and
         * continues after the oldest event that is left. Archive files before a missing one count as lost, because
         * nothing links them to the current history. The handler sees a gap in {@code eventSeq}, which may end within
         * a command. Default: false.
         */
        public Context skipDeletedEvents(final boolean skipsDeletedEvents)
        {
            this.skipsDeletedEvents = skipsDeletedEvents;
            return this;
        }

        boolean skipsDeletedEvents()
        {
            return skipsDeletedEvents;
        }

        /**
         * Sets the order in which nodes are tried, preferably followers first. It must name each node id once. The
         * default, empty, means ascending ids.
         */
        public Context nodeOrder(final int... nodeOrder)
        {
            this.nodeOrder = nodeOrder;
            return this;
        }

        /**
         * Sets the source of a node id, which every poll reads. When the id changes, the tail moves to that node at
         * once. Given the leader's id, the tail leaves a lost leader without waiting for a timeout. Default: -1, none.
         */
        public Context preferredNode(final IntSupplier preferredNode)
        {
            this.preferredNode = preferredNode;
            return this;
        }

        /** Sets the host at which the nodes can reach this process. Default: the address that routes to them. */
        public Context responseHost(final String responseHost)
        {
            this.responseHost = responseHost;
            return this;
        }

        String responseHost()
        {
            return responseHost.isEmpty() ? RouteResolver.localHost(archives) : responseHost;
        }

        /** Sets the stream id of archive control requests. Default: 10, as in Aeron. */
        public Context controlStreamId(final int controlStreamId)
        {
            this.controlStreamId = controlStreamId;
            return this;
        }

        int controlStreamId()
        {
            return controlStreamId;
        }

        /** Sets the last event that the consumer has processed. Default: {@link Checkpoint#START}. */
        public Context checkpoint(final Checkpoint checkpoint)
        {
            this.checkpoint = checkpoint;
            return this;
        }

        /**
         * Sets the unsigned chain id of the consumer's data. A different chain is rejected at its first event. The
         * default, 0, accepts any chain.
         */
        public Context chainId(final long chainId)
        {
            this.chainId = chainId;
            return this;
        }

        /** Sets the event handler, which {@link EventTail#poll(int)} calls. Required. */
        public Context handler(final EventHandler handler)
        {
            this.handler = handler;
            return this;
        }

        /**
         * Sets the check for whether the cluster has a leader. Without a leader, nodes that are behind the checkpoint
         * may still be starting, so the tail does not halt because of them. Default: always true.
         */
        public Context leaderPresent(final BooleanSupplier leaderPresent)
        {
            this.leaderPresent = leaderPresent;
            return this;
        }

        /** Sets the timeout for each step of connecting to a node. Default: 5 s. */
        public Context nodeTimeoutNs(final long nodeTimeoutNs)
        {
            this.nodeTimeoutNs = nodeTimeoutNs;
            return this;
        }

        long nodeTimeoutNs()
        {
            return nodeTimeoutNs;
        }

        /**
         * Sets how long a node may deliver nothing before the tail queries its recording position, and the timeout for
         * that query. Default: 1 s.
         */
        public Context stallTimeoutNs(final long stallTimeoutNs)
        {
            this.stallTimeoutNs = stallTimeoutNs;
            return this;
        }

        long stallTimeoutNs()
        {
            return stallTimeoutNs;
        }

        /**
         * Sets how long the tail waits for any node to be able to continue before it halts. It counts from the end
         * of an outage, because nodes need time to catch up. Default: 30 s.
         */
        public Context behindTimeoutNs(final long behindTimeoutNs)
        {
            this.behindTimeoutNs = behindTimeoutNs;
            return this;
        }

        /** Sets the maximum backoff between two rounds over all nodes. Default: 1 s. */
        public Context maxBackoffNs(final long maxBackoffNs)
        {
            this.maxBackoffNs = maxBackoffNs;
            return this;
        }

        private void validate()
        {
            if (null == archives || !archives.matches("[^,=:]+:\\d+(,[^,=:]+:\\d+)*"))
            {
                throw new IllegalArgumentException("archives must be host:port,host:port,...: " + archives);
            }
            Arguments.given("handler", handler, null);
            validateConnection();
            Arguments.given("leaderPresent", leaderPresent, null);
            Arguments.given("checkpoint", checkpoint, null);
            Arguments.given("nodeOrder", nodeOrder, null);
            Arguments.given("preferredNode", preferredNode, null);
            Arguments.given("responseHost", responseHost, null);
            Arguments.range("nodeTimeoutNs", nodeTimeoutNs, 1, Long.MAX_VALUE / 4);
            Arguments.range("stallTimeoutNs", stallTimeoutNs, 1, Long.MAX_VALUE / 4);
            Arguments.range("behindTimeoutNs", behindTimeoutNs, 0, Long.MAX_VALUE / 4);
            Arguments.range("maxBackoffNs", maxBackoffNs, NodeSelector.MIN_BACKOFF_NS, Long.MAX_VALUE / 4);
        }

        private int[] concludeOrder(final int nodeCount)
        {
            final int[] natural = IntStream.range(0, nodeCount).toArray();
            if (0 == nodeOrder.length)
            {
                return natural;
            }
            final int[] sorted = nodeOrder.clone();
            Arrays.sort(sorted);
            if (!Arrays.equals(natural, sorted))
            {
                throw new IllegalArgumentException(
                    "nodeOrder must name each of the " + nodeCount + " nodes once: " + Arrays.toString(nodeOrder));
            }
            return nodeOrder.clone();
        }
    }
}
