package io.lockstep.gateway.report;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.cluster.EventRecorder;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.event.OrderClosedDecoder;
import org.agrona.DirectBuffer;

/**
 * Turns the read model's order changes into {@link StoredReport}s, and hands those of each command to the store. It
 * continues the journal only at the event and the chain hash at which that ends. Otherwise the journal starts anew,
 * so it never has a hole. Confined to the thread of the model that it follows.
 */
public final class ReportRecorder implements EventRecorder
{
    private static final int NO_FILL = -1;
    /** The folder may hold reports, which a later start can continue only from a model that is not ahead of them. */
    private static final EventRecorder WITHOUT_STORE = new EventRecorder()
    {
        @Override
        public boolean sync()
        {
            return false;
        }
    };

    private final ModelSerializer reports = ModelSerializer.empty();
    private final ModelSerializer payload = ModelSerializer.empty();
    private final EventView view = new EventView();
    /** The numbers of the current event's reports. A trade has the buyer's first. */
    private final long[] accountSeqs = new long[2];
    private final ReportStore store;
    private ReadModel model;
    private ReportStore.Mark journalEnd;
    /** The model reports every change after this event. */
    private long knownEventSeq;
    private boolean isRecording;
    private int numberedCount;
    private int recordedCount;
    private String replacedClientOrderId = "";
    private long replacedOrderId;
    private int quoteFillOffset = NO_FILL;

    private ReportRecorder(final ReportStore store)
    {
        this.store = store;
    }

    public static EventRecorder of(final ReportStore store)
    {
        return store.isOpen() ? new ReportRecorder(store) : WITHOUT_STORE;
    }

    @Override
    public long eventSeq()
    {
        return store.lastMark().eventSeq();
    }

    @Override
    public void follow(final ReadModel readModel, final long eventSeq, final long chainHash)
    {
        model = readModel;
        knownEventSeq = Math.max(model.eventSeq(), model.restoredEventSeq());
        journalEnd = store.lastMark();
        isRecording = false;
        // A failure may have ended the last model within an event.
        numberedCount = 0;
        recordedCount = 0;
        reports.clear();
        if (continuesJournal(eventSeq, chainHash))
        {
            start(eventSeq, chainHash);
        }
    }

    private boolean continuesJournal(final long eventSeq, final long chainHash)
    {
        return eventSeq >= knownEventSeq && eventSeq == journalEnd.eventSeq() && chainHash == journalEnd.chainHash();
    }

    private void start(final long eventSeq, final long chainHash)
    {
        if (!continuesJournal(eventSeq, chainHash))
        {
            store.restartAfter(eventSeq, chainHash);
        }
        store.onVerified(model.clusterTimeNs());
        isRecording = true;
    }

    /** A journal that is still ahead belongs to a history that a restore has lost. */
    @Override
    public void onCaughtUp(final long chainHash)
    {
        if (!isRecording)
        {
            start(model.eventSeq(), chainHash);
        }
    }

    @Override
    public void onAccountSeq(final long accountId, final long accountSeq)
    {
        accountSeqs[numberedCount++] = accountSeq;
    }

    @Override
    public void onOrder(final OrderInfo order, final OrderChange change)
    {
        if (CloseReason.REPLACED == order.closeReason())
        {
            // One report covers both orders, unless the old one has an event of its own.
            replacedClientOrderId = order.clientOrderId();
            replacedOrderId = order.orderId();
        }
        else if (isRecording)
        {
            if (OrderChange.COMPLETED == change && NO_FILL != quoteFillOffset)
            {
                StoredReport.markCompleted(reports.array(), quoteFillOffset);
            }
            record(accountSeqs[0], order, change, null);
            replacedClientOrderId = "";
        }
    }

    @Override
    public void onFill(final OrderInfo order, final AccountTrade fill)
    {
        if (isRecording)
        {
            record(accountSeqs[fill.isBuyer() ? 0 : 1], order, null, fill);
            if (OrderInfo.NONE == order.quantity())
            {
                quoteFillOffset = reports.length() - payload.length();
            }
        }
    }

    private void record(final long accountSeq, final OrderInfo order, final OrderChange change, final AccountTrade fill)
    {
        payload.clear();
        final boolean isReplacement = OrderChange.ACCEPTED == change && !replacedClientOrderId.isEmpty();
        new StoredReport(accountSeq, model.eventSeq(), (OrderView)order, change, fill, replacedClientOrderId,
            isReplacement ? replacedOrderId : OrderInfo.NONE).write(payload);
        reports.value(order.accountId());
        reports.value(accountSeq);
        reports.value(model.eventSeq());
        reports.value(payload.length());
        reports.append(payload);
        recordedCount++;
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final long eventSeq, final long chainHash)
    {
        if (isRecording && recordedCount < numberedCount)
        {
            recordRelease(view.wrap(buffer, offset));
        }
        numberedCount = 0;
        recordedCount = 0;
        if (!model.isAtCommandBoundary())
        {
            return;
        }
        if (isRecording)
        {
            store.append(reports, eventSeq, chainHash, model.clusterTimeNs());
        }
        else if (eventSeq >= knownEventSeq && eventSeq >= journalEnd.eventSeq())
        {
            start(eventSeq, chainHash);
        }
        reports.clear();
        quoteFillOffset = NO_FILL;
        replacedClientOrderId = "";
    }

    /** Records a close that is still without its report: of a replaced order, or of a filled one with a hold left. */
    private void recordRelease(final EventView event)
    {
        final OrderInfo order =
            OrderClosedDecoder.TEMPLATE_ID == event.templateId() ? model.order(event.closed().orderId()) : null;
        if (null == order)
        {
            isRecording = false;
        }
        else
        {
            final boolean isReplaced = CloseReason.REPLACED == order.closeReason();
            record(accountSeqs[0], order, isReplaced ? OrderChange.ENDED : OrderChange.COMPLETED, null);
        }
    }

    @Override
    public boolean isFull()
    {
        return isRecording && store.isFull();
    }

    @Override
    public boolean sync()
    {
        return store.sync();
    }
}
