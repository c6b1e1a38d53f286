package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.settlement.export.EventReplayer;
import io.lockstep.settlement.export.RecordedEvent;
import org.agrona.collections.LongHashSet;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What the tools must know of the restored cluster's events. It keeps a few numbers of each event in a temporary file,
 * because any event may turn out to be the last one that the lost history shares. Single-threaded.
 */
final class RestoredHistory implements EventReplayer.Reader, AutoCloseable
{
    private static final int HASH = 0;
    private static final int TIME_NS = 1;
    private static final int HIGHEST_ORDER_ID = 2;
    private static final int MOVEMENT = 3;
    private static final int FIELDS = 4;

    private final FileChannel index;
    private final DataOutputStream out;
    private final List<byte[]> creations = new ArrayList<>();
    private final LongHashSet accountIds = new LongHashSet();
    private final Set<String> appliedReasons = new HashSet<>();
    private String attributedReason;
    private long chainId;
    private long lastSeq;
    private long highestOrderId;
    private long idFloor;
    private ClosureReason closure = ClosureReason.NONE;

    /** @param directory takes the temporary file, which has 32 bytes for each event. */
    RestoredHistory(final Path directory) throws IOException
    {
        index = FileChannel.open(Files.createTempFile(Files.createDirectories(directory), "index-", ".tmp"),
            StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(index)));
    }

    @Override
    public boolean onEvent(final RecordedEvent event, final long endPosition)
    {
        final EventView view = event.view();
        lastSeq = view.header().eventSeq();
        learn(event);
        try
        {
            out.writeLong(event.chainHash());
            out.writeLong(view.header().clusterTimeNs());
            out.writeLong(highestOrderId);
            out.writeLong(BalanceChangedDecoder.TEMPLATE_ID == view.templateId() ?
                movement(view.balance().accountId(), view.balance().transferId()) : 0);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return true;
    }

    private void learn(final RecordedEvent event)
    {
        final EventView view = event.view();
        switch (view.templateId())
        {
            case GenesisRecordedDecoder.TEMPLATE_ID ->
            {
                chainId = view.genesis().chainId();
                accountIds.add(view.genesis().revenueAccountId());
            }
            case AssetCreatedDecoder.TEMPLATE_ID, InstrumentCreatedDecoder.TEMPLATE_ID -> creations.add(event.bytes());
            case AccountCreatedDecoder.TEMPLATE_ID -> accountIds.add(view.account().accountId());
            case OrderAcceptedDecoder.TEMPLATE_ID -> order(view.accepted().orderId());
            case OrderPendingDecoder.TEMPLATE_ID -> order(view.pending().orderId());
            case OrderReplacedDecoder.TEMPLATE_ID -> order(view.replaced().orderId());
            case CommandAttributedDecoder.TEMPLATE_ID -> attributedReason = view.attribution().reason();
            case CommandRejectedDecoder.TEMPLATE_ID -> attributedReason = null;
            case ClosureChangedDecoder.TEMPLATE_ID ->
            {
                closure = view.closure().reason();
                idFloor = Math.max(idFloor, view.closure().idFloor());
            }
            default ->
            {
                // The tools need only the hash and the time of other events.
            }
        }
        if (0 != view.header().lastOfCommand() && null != attributedReason)
        {
            if (attributedReason.startsWith(CorrectionApplier.REASON_PREFIX))
            {
                appliedReasons.add(attributedReason);
            }
            attributedReason = null;
        }
    }

    private void order(final long orderId)
    {
        highestOrderId = Math.max(highestOrderId, orderId);
    }

    private static long movement(final long accountId, final String transferId)
    {
        return accountId << Integer.SIZE ^ transferId.hashCode();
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

    long idFloor()
    {
        return idFloor;
    }

    /** The events that created assets and instruments. */
    List<byte[]> creations()
    {
        return creations;
    }

    boolean hasAccount(final long accountId)
    {
        return accountIds.contains(accountId);
    }

    /** Whether the cluster has applied the correction that was attributed with this reason. */
    boolean hasApplied(final String reason)
    {
        return appliedReasons.contains(reason);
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

    /** The highest order id up to an event. */
    long highestOrderId(final long eventSeq)
    {
        return read(eventSeq, HIGHEST_ORDER_ID);
    }

    private long read(final long eventSeq, final int field)
    {
        try
        {
            out.flush();
            final ByteBuffer value = ByteBuffer.allocate(Long.BYTES);
            index.read(value, ((eventSeq - 1) * FIELDS + field) * Long.BYTES);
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
        index.close();
    }
}
