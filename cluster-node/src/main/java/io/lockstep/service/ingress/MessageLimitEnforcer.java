package io.lockstep.service.ingress;

import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.client.MessageLimitReportEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.egress.Egress;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.KeyActivities;
import io.lockstep.service.status.KeyActivities.Activity;
import io.lockstep.service.verdict.MessageBudget;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Acts on the budgets of {@link MessageLimiter}: it reports each key's limit to its sessions, closes the sessions of a
 * key that is locked out, and publishes the keys' activity. None of that is replicated state. Only the leader reports
 * and closes, and the others learn of a close from the log. It allocates only when a session opens.
 */
public final class MessageLimitEnforcer
{
    /** Limits are reported at this interval, so that each session of a key learns what the key's other sessions use. */
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + MessageLimitReportEncoder.BLOCK_LENGTH]);
    private final MessageLimitReportEncoder report = new MessageLimitReportEncoder()
        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
        .correlationId(MessageLimitReportEncoder.correlationIdNullValue());
    private final List<Key> keys = new ArrayList<>();
    private final MessageLimiter limiter;
    private final Egress egress;
    private final KeyActivities activities;
    private final LongConsumer sessionCloser;
    private long intervalStartNs;
    private long enforcedRevision;

    /** A key that has sessions, or had some until recently. */
    private record Key(MessageBudget budget, Activity activity, List<ConnectedSession> sessions)
    {
    }

    /** @param sessionCloser takes a session's id, and must ignore a repeated request. */
    public MessageLimitEnforcer(
        final IngressAdapter ingress,
        final Egress egress,
        final KeyActivities activities,
        final LongConsumer sessionCloser)
    {
        this.limiter = ingress.limiter();
        this.egress = egress;
        this.activities = activities;
        this.sessionCloser = sessionCloser;
    }

    /** Takes a session of a snapshot. Aeron allows no reply before the first log entry. */
    public void onLoaded(final ConnectedSession session)
    {
        final Principal principal = session.principal();
        if (principal.isMetered())
        {
            if (null == keyOf(session))
            {
                final Key key = new Key(limiter.budgets().of(principal.keyName()),
                    activities.add(principal.keyName(), principal.soleAccountId()), new ArrayList<>());
                key.activity().limit(limiter.limitOf(session, key.budget()));
                keys.add(key);
            }
            keyOf(session).sessions().add(session);
        }
    }

    public void onOpen(final ConnectedSession session)
    {
        onLoaded(session);
        if (session.principal().isMetered())
        {
            final Key key = keyOf(session);
            enforce(key, true);
            if (MessageLimit.UNLIMITED != key.activity().limit())
            {
                key.activity().onLogon();
            }
        }
    }

    public void onClose(final ConnectedSession session)
    {
        if (session.principal().isMetered())
        {
            keyOf(session).sessions().remove(session);
        }
    }

    /**
     * Call it after each message, so that a changed limit is reported at once. Waiting for the next tick would let a
     * client send 100 ms of commands at its earlier rate.
     */
    public void onMessage(final ConnectedSession sender)
    {
        if (enforcedRevision != limiter.revision())
        {
            enforcedRevision = limiter.revision();
            for (int i = 0; i < keys.size(); i++)
            {
                enforce(keys.get(i), false);
            }
        }
        // Report again at a session's first message to this leader. A client can miss the report that races with its
        // logon, and the last report of a leader that has failed.
        final boolean isFirst = sender.principal().isMetered() && egress.isSending() && sender.markFirstMessage();
        final Key key = isFirst || limiter.isSenderLockedOut() ? keyOf(sender) : null;
        if (null != key && !key.activity().isLockedOut())
        {
            enforce(key, isFirst);
        }
    }

    public void onTick(final long timestampNs)
    {
        final long elapsedNs = timestampNs - intervalStartNs;
        final boolean isDue = elapsedNs >= REPORT_INTERVAL_NS || elapsedNs < 0;
        intervalStartNs = isDue ? timestampNs : intervalStartNs;
        // Clamp the duration, because the elapsed time is meaningless at the first tick and after a step of the clock.
        final long durationNs = Math.max(REPORT_INTERVAL_NS, Math.min(elapsedNs, 2 * REPORT_INTERVAL_NS));
        activities.limitOfAll(limiter.budgets().limitOfAll());
        for (int i = keys.size() - 1; i >= 0; i--)
        {
            final Key key = keys.get(i);
            if (isDue)
            {
                key.activity().onInterval(key.budget().takeMessageCount(), durationNs);
            }
            key.activity().onTick();
            enforce(key, isDue);
            if (key.sessions().isEmpty() && key.activity().isIdle() && !key.activity().hasRecentLogons() &&
                0 == key.budget().usedNs())
            {
                keys.remove(i);
                activities.remove(key.activity());
                limiter.budgets().evict(key.budget());
            }
        }
    }

    private void enforce(final Key key, final boolean isReportDue)
    {
        final boolean isLockedOut = key.budget().isLockedOut();
        if (isLockedOut && !key.activity().isLockedOut() && egress.isSending())
        {
            activities.onLockout();
        }
        key.activity().isLockedOut(isLockedOut);
        final List<ConnectedSession> sessions = key.sessions();
        if (sessions.isEmpty())
        {
            return;
        }

        final int limit = limiter.limitOf(sessions.get(0), key.budget());
        final int earlierLimit = key.activity().limit();
        if (MessageLimit.UNLIMITED != limit && (MessageLimit.UNLIMITED == earlierLimit || limit < earlierLimit))
        {
            key.budget().onLimitLowered(earlierLimit, sessions.size());
        }
        final boolean isReported = limit != earlierLimit || isReportDue && MessageLimit.UNLIMITED != limit;
        key.activity().limit(limit);
        report.usedNs(key.budget().usedNs()).messagesPerSecond(limit).sessionCount(sessions.size());
        for (int i = 0; i < sessions.size() && egress.isSending(); i++)
        {
            if (isLockedOut)
            {
                sessionCloser.accept(sessions.get(i).id());
            }
            else if (isReported)
            {
                egress.sendAlone(sessions.get(i), buffer, buffer.capacity());
            }
        }
    }

    private Key keyOf(final ConnectedSession session)
    {
        for (int i = 0; i < keys.size(); i++)
        {
            if (keys.get(i).budget().keyName().equals(session.principal().keyName()))
            {
                return keys.get(i);
            }
        }
        return null;
    }
}
