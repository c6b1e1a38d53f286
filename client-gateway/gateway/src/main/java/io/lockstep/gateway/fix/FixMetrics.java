package io.lockstep.gateway.fix;

import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** Counts what FIX sessions do. Thread-safe. */
public final class FixMetrics
{
    private static final MetricList LIST = new MetricList();
    private static final Metric SESSIONS =
        LIST.gauge("lockstep_gateway_fix_sessions", "Logged-on FIX sessions.", "kind");
    private static final Metric LIMIT =
        LIST.gauge("lockstep_gateway_fix_sessions_limit", "Limit on logged-on FIX sessions: fix.max.sessions.");
    private static final Metric MESSAGES =
        LIST.counter("lockstep_gateway_fix_messages_total", "FIX messages, in and out.", "direction");
    private static final Metric GARBLED =
        LIST.counter("lockstep_gateway_fix_garbled_total", "Garbled FIX messages, which are ignored.");
    private static final Metric REJECTS = LIST.counter(
        "lockstep_gateway_fix_rejects_total", "FIX messages answered with Reject or BusinessMessageReject.");
    private static final Metric REFUSED =
        LIST.counter("lockstep_gateway_fix_refused_logons_total", "FIX connections whose first message was refused.");
    private static final Metric ENDED =
        LIST.counter("lockstep_gateway_fix_ended_sessions_total", "FIX sessions that have ended.", "reason");

    final LongAdder received = new LongAdder();
    final LongAdder sent = new LongAdder();
    final LongAdder garbled = new LongAdder();
    final LongAdder rejects = new LongAdder();
    final LongAdder refusedLogons = new LongAdder();
    private final AtomicLongArray open = new AtomicLongArray(SessionKind.values().length);
    private final AtomicLongArray ended = new AtomicLongArray(EndReason.values().length);
    private final int maxSessions;

    FixMetrics(final int maxSessions)
    {
        this.maxSessions = maxSessions;
    }

    public static List<Metric> all()
    {
        return LIST.all();
    }

    public void addTo(final Scrape scrape)
    {
        for (final SessionKind kind : SessionKind.values())
        {
            scrape.add(SESSIONS, open.get(kind.ordinal()), labelOf(kind));
        }
        scrape.add(LIMIT, maxSessions)
            .add(MESSAGES, received.sum(), "in")
            .add(MESSAGES, sent.sum(), "out")
            .add(GARBLED, garbled.sum())
            .add(REJECTS, rejects.sum())
            .add(REFUSED, refusedLogons.sum());
        for (final EndReason reason : EndReason.values())
        {
            scrape.add(ENDED, ended.get(reason.ordinal()), labelOf(reason));
        }
    }

    void onLogon(final SessionKind kind)
    {
        open.incrementAndGet(kind.ordinal());
    }

    void onEnd(final SessionKind kind, final EndReason reason)
    {
        open.decrementAndGet(kind.ordinal());
        ended.incrementAndGet(reason.ordinal());
    }

    private static String labelOf(final Enum<?> value)
    {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
