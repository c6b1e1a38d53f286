package io.lockstep.gateway.badday;

import io.lockstep.gateway.badday.Fault.Occasion;
import io.lockstep.gateway.badday.FaultSchedule.Draw;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.concurrent.EpochClock;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * One fault injection run (a "bad day") for one API key: its schedule, its active faults, and its records. After it
 * ends it injects nothing but still audits, so that the bot can finish its recovery. Thread-safe.
 */
final class BadDay
{
    /** More than the usual recvWindow of 5 or 10 s. */
    private static final long MIN_SKEW_MS = 11_000;
    private static final long MAX_SKEW_MS = 30_000;
    private static final String AMEND = "PUT /api/v3/order/amend/keepPriority";

    private final String apiKey;
    private final long accountId;
    private final BadDayPlan plan;
    private final KeylessSelector keyless;
    private final EpochClock clock;
    private final long startMs;
    private final FaultSchedule schedule;
    private final InjectionLog injections = new InjectionLog();
    /** The findings that later traffic cannot change. */
    private final FindingLog settled = new FindingLog();
    private final OrderAuditor auditor = new OrderAuditor(settled::add);
    private boolean isRunning = true;
    private long requestCount;
    private Ban ban;
    private long haltEndMs;
    private long skewEndMs;
    private long skewMs;

    /**
     * How to treat a request that is not rejected immediately.
     *
     * @param step the request's arrival time on the auditor's logical clock.
     * @param draw the fault to inject, or null for none.
     */
    record Admission(long step, Draw draw, long delayMs)
    {
        boolean is(final Fault fault)
        {
            return null != draw && fault == draw.fault();
        }
    }

    BadDay(
        final String apiKey,
        final long accountId,
        final BadDayPlan plan,
        final KeylessSelector keyless,
        final EpochClock clock)
    {
        this.apiKey = apiKey;
        this.accountId = accountId;
        this.plan = plan;
        this.keyless = keyless;
        this.clock = clock;
        this.startMs = clock.time();
        this.schedule = new FaultSchedule(plan);
    }

    String apiKey()
    {
        return apiKey;
    }

    long accountId()
    {
        return accountId;
    }

    synchronized boolean isRunning()
    {
        return isRunning;
    }

    synchronized void end()
    {
        isRunning = false;
        haltEndMs = 0;
        skewEndMs = 0;
        liftBan();
    }

    private void liftBan()
    {
        if (null != ban)
        {
            settled.add(ban.finding());
            ban = null;
        }
    }

    /** Notes that a key is used from an address, and returns whether it is this day's key. */
    synchronized boolean onKey(final String name, final InetAddress address)
    {
        final boolean isOwn = apiKey.equals(name);
        if (isRunning && isOwn)
        {
            keyless.onOwnKey(address);
        }
        else if (isRunning)
        {
            keyless.onOtherKey(address);
        }
        return isOwn;
    }

    synchronized boolean ownsKeyless(final InetAddress address)
    {
        return isRunning && keyless.selects(address);
    }

    synchronized long clockOffsetMs()
    {
        return clock.time() < skewEndMs ? skewMs : 0;
    }

    synchronized boolean isHalted()
    {
        return clock.time() < haltEndMs;
    }

    /** Throws during a ban. */
    synchronized void requireNoBan(final BotRequest request)
    {
        final long nowMs = clock.time();
        if (null != ban && ban.isOn(nowMs))
        {
            throw ban.reject(request, nowMs);
        }
        liftBan();
    }

    /**
     * Picks the fault for a request, and throws if the fault is a reject. The schedule does not count requests that a
     * ban or a halt rejects, because their number depends on timing.
     */
    synchronized Admission admit(final BotRequest request)
    {
        final long nowMs = clock.time();
        final long step = auditor.onRequest(nowMs);
        if (!isRunning)
        {
            return new Admission(step, null, 0);
        }
        requestCount++;
        requireNoBan(request);
        if (isHalted() && (request.placesOrders() || AMEND.equals(request.route())))
        {
            throw marketClosed();
        }
        final Draw draw = schedule.next(request.route(), request.placesOrders() ? Occasion.ORDER : Occasion.REQUEST);
        return new Admission(step, draw, null == draw ? 0 : inject(draw, request, nowMs));
    }

    /** Returns the delay of the response in milliseconds. */
    private long inject(final Draw draw, final BotRequest request, final long nowMs)
    {
        final long seconds = draw.between((plan.maxSeconds() + 1) / 2, plan.maxSeconds());
        switch (draw.fault())
        {
            case DELAY ->
            {
                final long delayMs = draw.between(plan.maxSeconds() * 100, plan.maxSeconds() * 1_000);
                record(draw, "the response was held for " + delayMs + " ms");
                return delayMs;
            }
            case RATE_LIMIT, BAN ->
            {
                record(draw, "all requests were rejected for " + seconds + " s");
                // End any clock skew, because the error states when the ban ends, and that must be true on the clock
                // that the bot sees.
                skewEndMs = 0;
                ban = new Ban(draw, nowMs, seconds);
                throw ban.reject(request, nowMs);
            }
            case HALT ->
            {
                record(draw, "all markets were closed for " + seconds + " s");
                haltEndMs = nowMs + seconds * 1_000;
                throw marketClosed();
            }
            case CLOCK ->
            {
                final long sizeMs = draw.between(MIN_SKEW_MS, MAX_SKEW_MS);
                record(draw, "the server's clock was " + sizeMs + " ms " + (draw.isHeads() ? "ahead" : "behind") +
                    " for " + seconds + " s");
                skewMs = draw.isHeads() ? sizeMs : -sizeMs;
                skewEndMs = nowMs + seconds * 1_000;
            }
            case UNKNOWN_LOST -> record(draw, "the order was not placed");
            default ->
            {
                // A fault that hides the response is recorded later, together with the exchange's result.
            }
        }
        return 0;
    }

    private static ApiException marketClosed()
    {
        return RejectCodeMapper.errorOf(RejectCode.INSTRUMENT_NOT_TRADING, RejectCodeMapper.Request.COMMAND);
    }

    /** Draws and records the fault of a stream message; null if it has none. */
    synchronized Draw onMessage(final String stream, final Occasion occasion)
    {
        final Draw draw = isRunning ? schedule.next(stream, occasion) : null;
        if (null != draw)
        {
            record(draw, Fault.DEPTH_GAP == draw.fault() ? "the update was dropped" :
                "the message was dropped, and the connection " +
                (draw.isHeads() ? "closed after serverShutdown" : "broken without a close frame"));
        }
        return draw;
    }

    synchronized void record(final Draw draw, final String effect)
    {
        injections.add(clock.time(), draw, effect);
    }

    /** Gives the auditor and the time in milliseconds to an action, under this day's lock. */
    synchronized void audit(final BiConsumer<OrderAuditor, Long> action)
    {
        action.accept(auditor, clock.time());
    }

    synchronized <T> T auditAndGet(final BiFunction<OrderAuditor, Long, T> action)
    {
        return action.apply(auditor, clock.time());
    }

    synchronized List<Long> unsettledOrderIds()
    {
        return auditor.unsettledOrderIds();
    }

    /** Writes the fields that describe the day into an open object. */
    synchronized JsonWriter writePlan(final JsonWriter json)
    {
        json.field("apiKey", apiKey).field("accountId", accountId).field("running", isRunning)
            .field("startTime", startMs).field("seed", plan.seed()).field("maxSeconds", plan.maxSeconds())
            .field("keyless", keyless.describe()).name("faults").beginObject();
        plan.oneIn().forEach((fault, oneIn) -> json.field(fault.label(), oneIn));
        return json.endObject();
    }

    synchronized JsonWriter report(final Map<Long, OrderAuditor.OrderFate> fates)
    {
        final JsonWriter json = writePlan(new JsonWriter().beginObject()).field("requests", requestCount);
        injections.write(json, plan.oneIn().keySet());
        final FindingLog findings = settled.copy();
        findings.add(null == ban ? null : ban.finding());
        auditor.judge(fates, findings);
        findings.write(json);
        return json.endObject();
    }
}
