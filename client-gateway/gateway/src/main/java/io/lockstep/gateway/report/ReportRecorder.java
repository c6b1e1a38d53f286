package io.lockstep.gateway.report;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.gateway.model.report.ReportAssembler;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.event.OrderClosedDecoder;
import org.agrona.DirectBuffer;

/**
 * Hands the reports of each command to the store. It appends to the existing journal only if it can continue at exactly
 * the event and the chain hash at which the journal ends. Otherwise the journal starts afresh, so it never has a gap.
 * Confined to the thread of the model that it follows.
 */
public final class ReportRecorder implements EventRecorder
{
    /**
     * The recorder for when the store is not open. Its sync always fails, so the model is not saved: the folder may
     * hold reports, which a later start can continue only from a model that is not ahead of them.
     */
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
    private final ReportStore store;
    private ReadModel model;
    private ReportAssembler assembler;
    private ReportStore.Mark journalEnd;
    /** The model reports every change after this event. */
    private long knownEventSeq;
    private boolean isRecording;
    private int numberedCount;
    private int reportedCount;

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
        assembler = new ReportAssembler(model, (accountId) -> isRecording, this::record);
        knownEventSeq = Math.max(model.eventSeq(), model.restoredEventSeq());
        journalEnd = store.lastMark();
        isRecording = false;
        // Reset the count, because a failure may have stopped the previous model in the middle of an event.
        numberedCount = 0;
        reportedCount = 0;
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

    /** If the journal is still ahead of the model now, it holds events that a restore has discarded. */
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
        numberedCount++;
        assembler.onAccountSeq(accountId, accountSeq);
    }

    @Override
    public void onOrder(final OrderInfo order, final OrderChange change)
    {
        reportedCount++;
        assembler.onOrder(order, change);
    }

    @Override
    public void onFill(final OrderInfo order, final AccountTrade fill)
    {
        reportedCount++;
        assembler.onFill(order, fill);
    }

    private void record(final ChangeReport report)
    {
        if (ChangeReport.UNNUMBERED != report.accountSeq())
        {
            payload.clear();
            ReportCodec.write(report, payload);
            reports.value(report.order().accountId());
            reports.value(report.accountSeq());
            reports.value(report.eventSeq());
            reports.value(payload.length());
            reports.append(payload);
        }
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final long eventSeq, final long chainHash)
    {
        if (isRecording && reportedCount < numberedCount)
        {
            recordRelease(view.wrap(buffer, offset));
        }
        numberedCount = 0;
        reportedCount = 0;
        if (!model.isAtCommandBoundary())
        {
            return;
        }
        assembler.onCommandEnd();
        if (isRecording)
        {
            store.append(reports, eventSeq, chainHash, model.clusterTimeNs());
        }
        else if (eventSeq >= knownEventSeq && eventSeq >= journalEnd.eventSeq())
        {
            start(eventSeq, chainHash);
        }
        reports.clear();
    }

    /**
     * Records the event in which a filled order releases the rest of its hold. The model reports no change for it, but
     * it has an accountSeq.
     */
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
            assembler.onOrder(order, OrderChange.COMPLETED);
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
