package io.lockstep.gateway.model;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.projection.AuditEvent;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest audited events and rejects, which the store may not have yet. They are not saved with the model, because
 * the store has them by the time of a restart. Confined to the read model's thread.
 */
public final class RecentEvents
{
    static final int MAX_AUDIT_EVENTS = 20_000;
    static final int MAX_REJECTS = 20_000;

    private final ArrayDeque<AuditEvent> auditEvents = new ArrayDeque<>();
    private final ArrayDeque<RejectedCommand> rejects = new ArrayDeque<>();
    private long lastSeq;
    private long lastMissingAuditSeq;
    private long lastMissingRejectSeq;

    /**
     * A copy of the retained entries, for use on any thread.
     *
     * @param entries oldest first.
     * @param lastMissingSeq entries up to this event may be missing; 0 if none is.
     */
    public record Window<T>(List<T> entries, long lastMissingSeq)
    {
    }

    RecentEvents()
    {
    }

    /** Call it for every event. After a gap in the sequence numbers, earlier entries count as possibly missing. */
    void onEvent(final EventView view, final DirectBuffer buffer, final int offset)
    {
        final long eventSeq = view.header().eventSeq();
        skipTo(eventSeq - 1);
        lastSeq = eventSeq;
        if (AuditEvent.isAudited(view))
        {
            auditEvents.add(AuditEvent.copyOf(view, buffer, offset));
            if (auditEvents.size() > MAX_AUDIT_EVENTS)
            {
                evictCommand();
            }
        }
        if (CommandRejectedDecoder.TEMPLATE_ID == view.templateId() && view.rejected().accountId() > 0)
        {
            rejects.add(RejectedCommand.of(view.rejected()));
            if (rejects.size() > MAX_REJECTS)
            {
                lastMissingRejectSeq = rejects.remove().eventSeq();
            }
        }
    }

    /**
     * Evicts all events of the oldest command together, because its changes would be misleading without the event that
     * names their requester.
     */
    private void evictCommand()
    {
        final long commandSeq = auditEvents.element().commandSeq();
        while (!auditEvents.isEmpty() && commandSeq == auditEvents.element().commandSeq())
        {
            lastMissingAuditSeq = auditEvents.remove().eventSeq();
        }
    }

    /** Notes that the model is at an event, which it may have reached by loading a file or a snapshot. */
    RecentEvents skipTo(final long eventSeq)
    {
        if (eventSeq != lastSeq)
        {
            lastSeq = eventSeq;
            lastMissingAuditSeq = eventSeq;
            lastMissingRejectSeq = eventSeq;
        }
        return this;
    }

    long heapBytes()
    {
        return auditEvents.size() * HeapEstimator.AUDIT_EVENT_BYTES +
            rejects.size() * HeapEstimator.HISTORY_ENTRY_BYTES;
    }

    public Window<AuditEvent> auditEvents()
    {
        return new Window<>(new ArrayList<>(auditEvents), lastMissingAuditSeq);
    }

    public Window<RejectedCommand> rejects()
    {
        return new Window<>(new ArrayList<>(rejects), lastMissingRejectSeq);
    }
}
