package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.settlement.export.EventReplayer;
import io.lockstep.settlement.export.RecordedEvent;
import io.lockstep.util.Digests;
import org.agrona.CloseHelper;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the tools must know of the restored cluster's events. It keeps a few numbers of each event in a temporary file,
 * because any event may turn out to be the last one that the lost history shares.
 * <p>
 * Reading begins at a snapshot. A query about an earlier event makes it read the older part too, from an older snapshot
 * or from the first event, so the answers do not depend on where reading began. Single-threaded.
 */
final class RestoredHistory implements EventReplayer.Reader, AutoCloseable
{
    /** Where the restored history is read from. */
    interface Source
    {
        /** The complete snapshots, in any order. */
        List<HistoryStart> snapshots();

        void readAfter(Checkpoint last, EventReplayer.Reader reader) throws Exception;

        /**
         * Whether the next event's hash confirms that this checkpoint is part of the history. Also false if the next
         * event is unreadable.
         */
        boolean continues(Checkpoint last);
    }

    /** Whether an event is part of the restored history. */
    enum Verdict
    {
        SHARED, FORKED, UNKNOWN
    }

    private static final int HASH = 0;
    private static final int TIME_NS = 1;
    private static final int HIGHEST_ORDER_ID = 2;
    private static final int MOVEMENT = 3;
    private static final int POSITION = 4;
    private static final int HIGHEST_TRADE_ID = 5;
    private static final int FIELDS = 6;
    private static final Runnable NOTHING = () -> {};

    private final Path directory;
    private final Source source;
    private final HistoryStart start;
    private final long endSeq;
    private final FileChannel index;
    private final DataOutputStream out;
    private final List<byte[]> creations = new ArrayList<>();
    private final LongHashSet accountIds = new LongHashSet();
    /** For a {@link RestrictionTracker}: each command that concerns a status, by its last event. */
    private final NavigableMap<Long, RestrictionTracker.Command> statusCommands = new TreeMap<>();
    private final List<byte[]> statusEvents = new ArrayList<>();
    private final Set<String> appliedReasons = new HashSet<>();
    private final NavigableMap<Long, Long> idFloorsBySeq = new TreeMap<>();
    private final Map<Checkpoint, Verdict> verdicts = new HashMap<>();
    /** The history before this part's start; null until a query has needed it. */
    private RestoredHistory older;
    private LossException olderFailure;
    private String attributedReason;
    private long chainId;
    private long lastSeq;
    private long highestOrderId;
    private long highestTradeId;
    private long lastPosition;
    private ClosureReason closure;

    private RestoredHistory(final Path directory, final Source source, final HistoryStart start, final long endSeq)
        throws IOException
    {
        this.directory = directory;
        this.source = source;
        this.start = start;
        this.endSeq = endSeq;
        chainId = start.chainId();
        lastSeq = start.last().eventSeq();
        lastPosition = start.last().position();
        highestOrderId = start.highestOrderId();
        highestTradeId = start.highestTradeId();
        closure = start.closure();
        index = FileChannel.open(Files.createTempFile(Files.createDirectories(directory), "index-", ".tmp"),
            StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(index)));
        append(start.last().chainHash(), start.timeNs(), 0);
    }

    /**
     * Reads the history from the newest snapshot that is not after an event.
     *
     * @param directory takes the temporary file, which has 48 bytes for each event that is read.
     * @throws LossException if the events cannot be read.
     */
    static RestoredHistory read(final Path directory, final Source source, final long fromSeq)
    {
        return read(directory, source, fromSeq, Long.MAX_VALUE);
    }

    private static RestoredHistory read(
        final Path directory, final Source source, final long fromSeq, final long endSeq)
    {
        final HistoryStart start = startUpTo(source, fromSeq);
        RestoredHistory history = null;
        try
        {
            history = new RestoredHistory(directory, source, start, endSeq);
            source.readAfter(start.last(), history);
            return history;
        }
        catch (final Exception ex)
        {
            CloseHelper.quietClose(history);
            throw new LossException(
                "the cluster's events from " + (start.last().eventSeq() + 1) + " on cannot be read: " + ex);
        }
    }

    /** Reads the history again, up to its present end. The caller closes the result. */
    RestoredHistory reread()
    {
        return read(directory, source, Long.MAX_VALUE);
    }

    private static HistoryStart startUpTo(final Source source, final long eventSeq)
    {
        return source.snapshots().stream().filter((snapshot) -> snapshot.last().eventSeq() <= eventSeq)
            .max(Comparator.comparingLong((snapshot) -> snapshot.last().eventSeq())).orElseGet(HistoryStart::new);
    }

    /** The event after which the reading has begun so far; 0 if at the first. */
    long startSeq()
    {
        return null == older ? start.last().eventSeq() : older.startSeq();
    }

    /**
     * Reads what is missing of the history from an event on.
     *
     * @throws LossException if those events cannot be read.
     */
    void extendTo(final long eventSeq)
    {
        if (null != older)
        {
            older.extendTo(eventSeq);
        }
        else if (eventSeq < startSeq())
        {
            final boolean isFromFirst = startUpTo(source, eventSeq).last().isStart();
            if (isFromFirst && null != olderFailure)
            {
                throw olderFailure;
            }
            try
            {
                older = read(directory, source, eventSeq, startSeq());
            }
            catch (final LossException ex)
            {
                olderFailure = ex;
                throw ex;
            }
        }
    }

    @Override
    public boolean onEvent(final RecordedEvent event, final long endPosition)
    {
        final EventView view = event.view();
        lastSeq = view.header().eventSeq();
        lastPosition = endPosition;
        learn(event);
        append(event.chainHash(), view.header().clusterTimeNs(),
            BalanceChangedDecoder.TEMPLATE_ID == view.templateId() ?
            movement(view.balance().accountId(), view.balance().transferId()) : 0);
        return lastSeq < endSeq;
    }

    private void append(final long chainHash, final long timeNs, final long movement)
    {
        try
        {
            out.writeLong(chainHash);
            out.writeLong(timeNs);
            out.writeLong(highestOrderId);
            out.writeLong(movement);
            out.writeLong(lastPosition);
            out.writeLong(highestTradeId);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void learn(final RecordedEvent event)
    {
        final EventView view = event.view();
        final Runnable lesson = switch (view.type())
        {
            case GENESIS_RECORDED -> () ->
            {
                chainId = view.genesis().chainId();
                accountIds.add(view.genesis().revenueAccountId());
            };
            case ASSET_CREATED, INSTRUMENT_CREATED -> () -> creations.add(event.bytes());
            case ACCOUNT_CREATED -> () -> accountIds.add(view.account().accountId());
            case ORDER_ACCEPTED -> () -> order(view.accepted().orderId());
            case ORDER_PENDING -> () -> order(view.pending().orderId());
            case ORDER_REPLACED -> () -> order(view.replaced().orderId());
            case TRADE -> () -> highestTradeId = view.trade().tradeId();
            case COMMAND_ATTRIBUTED -> () -> attributedReason = view.attribution().reason();
            case COMMAND_REJECTED -> () -> attributedReason = null;
            case CLOSURE_CHANGED -> () ->
            {
                closure = view.closure().reason();
                idFloorsBySeq.put(lastSeq, view.closure().idFloor());
            };
            // The tools need only what the index has of these.
            case BALANCE_CHANGED, ORDER_TRIGGERED, ORDER_REDUCED, ORDER_CLOSED, STATE_HASH_TAKEN,
                ACCOUNT_CHANGED, INSTRUMENT_STATUS_CHANGED, INSTRUMENT_UPDATED, FEES_CHANGED, ORDER_MOVED,
                ORDER_LIST_CREATED, ORDER_HOLD_RAISED, ORDER_RATES_CHANGED, ORDER_RENAMED, ORDER_FOLLOWING,
                APPROVAL_RULE_CHANGED, APPROVAL_CHANGED, ORDER_OPTIONS_SET, ORDER_PEGGED, SELF_TRADE_PREVENTED,
                CANCEL_REQUESTED, ORDER_LIMITS_CHANGED, API_KEY_CHANGED, API_KEY_REVOKED, LISTEN_KEY_CHANGED,
                SKIPPABLE -> NOTHING;
        };
        lesson.run();
        noteStatus(event);
        if (0 != view.header().lastOfCommand() && null != attributedReason)
        {
            if (attributedReason.startsWith(CorrectionApplier.REASON_PREFIX))
            {
                appliedReasons.add(attributedReason);
            }
            attributedReason = null;
        }
    }

    private void noteStatus(final RecordedEvent event)
    {
        if (EventType.COMMAND_REJECTED == event.view().type())
        {
            statusEvents.clear();
        }
        else if (RestrictionTracker.needs(event.view()))
        {
            statusEvents.add(event.bytes());
        }
        if (0 != event.view().header().lastOfCommand() && !statusEvents.isEmpty())
        {
            statusCommands.put(lastSeq, new RestrictionTracker.Command(List.copyOf(statusEvents),
                null != attributedReason && attributedReason.startsWith(CorrectionApplier.REASON_PREFIX)));
            statusEvents.clear();
        }
    }

    /** What operators have frozen and halted since the restore of a record. */
    RestrictionTracker restrictionsSince(final LossRecord record)
    {
        // Read from the first snapshot after the fork. The restore's preparation takes it, and no operator can reach
        // the cluster earlier.
        extendTo(source.snapshots().stream().mapToLong((snapshot) -> snapshot.last().eventSeq())
            .filter((eventSeq) -> eventSeq > record.sharedSeq()).reduce(record.restoredSeq(), Math::min));
        final NavigableMap<Long, RestrictionTracker.Command> commands = new TreeMap<>();
        for (RestoredHistory part = this; null != part; part = part.older)
        {
            commands.putAll(part.statusCommands.tailMap(record.sharedSeq(), false));
        }
        final RestrictionTracker restrictions = new RestrictionTracker();
        commands.values().forEach(restrictions::onCommand);
        return restrictions;
    }

    private void order(final long orderId)
    {
        highestOrderId = Math.max(highestOrderId, orderId);
    }

    private static long movement(final long accountId, final String transferId)
    {
        final byte[] text = (accountId + " " + transferId).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.wrap(Digests.sha256().digest(text)).getLong();
    }

    long chainId()
    {
        return chainId;
    }

    long lastSeq()
    {
        return lastSeq;
    }

    ClosureReason closure()
    {
        return closure;
    }

    long lastPosition()
    {
        return lastPosition;
    }

    /** The highest floor of ids that was set after an event. */
    long idFloorAfter(final long eventSeq)
    {
        extendTo(eventSeq);
        return idFloorsBySeq.tailMap(eventSeq, false).values().stream()
            .reduce(null == older ? 0 : older.idFloorAfter(eventSeq), Math::max);
    }

    /** The assets and instruments that were created up to an event. */
    MarketNames namesUpTo(final long eventSeq)
    {
        extendTo(eventSeq);
        if (eventSeq < start.last().eventSeq())
        {
            return older.namesUpTo(eventSeq);
        }
        final MarketNames names = new MarketNames(start.names());
        final EventView view = new EventView();
        for (final byte[] creation : creations)
        {
            if (view.wrap(new UnsafeBuffer(creation), 0).header().eventSeq() <= eventSeq)
            {
                names.learn(view);
            }
        }
        return names;
    }

    boolean hasAccount(final long accountId)
    {
        return start.hasAccount(accountId) || accountIds.contains(accountId);
    }

    /** Whether the cluster has applied, after an event, the correction that was attributed with this reason. */
    boolean hasApplied(final String reason, final long afterSeq)
    {
        extendTo(afterSeq);
        return appliedReasons.contains(reason) || null != older && older.hasApplied(reason, afterSeq);
    }

    /**
     * Unlike {@link #contains}, this does not fail if old events are unreadable.
     *
     * @param event its position may be 0 if that is not known.
     */
    Verdict judge(final Checkpoint event)
    {
        return verdicts.computeIfAbsent(event, (any) ->
        {
            try
            {
                // Try to verify the checkpoint with its next event, which is cheaper than replaying from event 1.
                final boolean isProven = event.position() > 0 && event.eventSeq() < startSeq() &&
                    startUpTo(source, event.eventSeq()).last().isStart() && source.continues(event);
                return isProven || contains(event.eventSeq(), event.chainHash()) ? Verdict.SHARED : Verdict.FORKED;
            }
            catch (final LossException ex)
            {
                System.err.println(ex.getMessage());
                return Verdict.UNKNOWN;
            }
        });
    }

    boolean contains(final long eventSeq, final long chainHash)
    {
        return 0 == eventSeq || eventSeq <= lastSeq && chainHash(eventSeq) == chainHash;
    }

    /** Whether an event is the deposit or withdrawal with this id. */
    boolean isMovement(final long eventSeq, final long accountId, final String transferId)
    {
        return eventSeq <= lastSeq && read(eventSeq, MOVEMENT) == movement(accountId, transferId);
    }

    long chainHash(final long eventSeq)
    {
        return 0 == eventSeq ? chainId : read(eventSeq, HASH);
    }

    long timeNs(final long eventSeq)
    {
        return read(eventSeq, TIME_NS);
    }

    /** The stream's position after an event. */
    long position(final long eventSeq)
    {
        return read(eventSeq, POSITION);
    }

    /** The highest order id up to an event. */
    long highestOrderId(final long eventSeq)
    {
        return read(eventSeq, HIGHEST_ORDER_ID);
    }

    /** The highest trade id up to an event. Every later trade has a higher id. */
    long highestTradeId(final long eventSeq)
    {
        return 0 == eventSeq ? 0 : read(eventSeq, HIGHEST_TRADE_ID);
    }

    private long read(final long eventSeq, final int field)
    {
        extendTo(eventSeq);
        if (null != older && eventSeq <= start.last().eventSeq())
        {
            return older.read(eventSeq, field);
        }
        try
        {
            out.flush();
            final ByteBuffer value = ByteBuffer.allocate(Long.BYTES);
            index.read(value, ((eventSeq - start.last().eventSeq()) * FIELDS + field) * Long.BYTES);
            return value.flip().getLong();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close() throws IOException
    {
        CloseHelper.quietClose(older);
        index.close();
    }
}
