package io.lockstep.gateway.badday;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.http.RequestDispatcher;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.gateway.security.RecvWindowValidator;
import io.lockstep.sbe.common.RejectCode;
import io.netty.channel.Channel;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Delays, hides or alters the true response to one request, and reports to the auditor what the bot gets. */
final class FaultyReplySink implements ReplySink
{
    /** The total size of all delayed responses. A response that does not fit is sent at once. */
    private static final long MAX_HELD_CHARS = 32L << 20;
    private static final int OVERHEAD_CHARS = 4_096;
    private static final Pattern SERVER_TIME = Pattern.compile("\"serverTime\":([0-9]+)");

    private final BadDay day;
    private final BotRequest request;
    private final BadDay.Admission admission;
    private final ReplySink client;
    private final RequestDispatcher gate;
    private final AtomicLong heldChars;
    private ApiException error;

    FaultyReplySink(
        final BadDay day,
        final BotRequest request,
        final BadDay.Admission admission,
        final ReplySink client,
        final RequestDispatcher gate,
        final AtomicLong heldChars)
    {
        this.day = day;
        this.request = request;
        this.admission = admission;
        this.client = client;
        this.gate = gate;
        this.heldChars = heldChars;
    }

    @Override
    public Channel channel()
    {
        return client.channel();
    }

    @Override
    public void header(final String name, final String value)
    {
        // Drop the headers of a hidden response, because they would reveal the real outcome.
        if (!admission.is(Fault.UNKNOWN_PLACED))
        {
            client.header(name, value);
        }
    }

    @Override
    public void orderCounts(final List<RateUsage> counts)
    {
        if (!admission.is(Fault.UNKNOWN_PLACED))
        {
            client.orderCounts(counts);
        }
    }

    @Override
    public void error(final ApiException reason)
    {
        error = reason;
    }

    @Override
    public void send(final int httpStatus, final String contentType, final String body)
    {
        final List<OrderMention> mentions = request.hasKey() ? OrderMention.in(body) : List.of();
        final Placement placement = request.placesOrders() ? recordPlacement(mentions) : null;
        if (admission.is(Fault.UNKNOWN_PLACED))
        {
            day.record(admission.draw(), null != placement ? "the order was placed" :
                null == error ? "the exchange placed no new order" : "the hidden response was: " + error.getMessage());
            gate.reject(ApiErrors.outcomeUnknown(), null, client);
            return;
        }
        final String shown = alter(body);
        afterDelay(shown.length() + OVERHEAD_CHARS, () ->
        {
            recordDelivery(httpStatus, mentions, placement);
            if (null != error)
            {
                client.error(error);
            }
            client.send(httpStatus, contentType, shown);
        });
    }

    private Placement recordPlacement(final List<OrderMention> mentions)
    {
        final boolean isHidden = admission.is(Fault.UNKNOWN_PLACED);
        final String hiddenBy = isHidden ? admission.draw() + " got a 503" : admission.is(Fault.DELAY) ?
            "the bot hung up while the response to " + admission.draw() + " was delayed" : null;
        final Channel channel = request.channel();
        return day.auditAndGet((auditor, nowMs) -> auditor.onPlaced(
            request, admission.step(), mentions, hiddenBy,
            isHidden ? () -> true : () -> ConnectionState.isGone(channel), nowMs));
    }

    private void recordDelivery(final int httpStatus, final List<OrderMention> mentions, final Placement placement)
    {
        final boolean isLost = ConnectionState.isGone(request.channel());
        final boolean isDuplicate = null != error && RejectCode.DUPLICATE_CLIENT_ORDER_ID == error.reject();
        day.audit((auditor, nowMs) ->
        {
            if (null != placement)
            {
                placement.isResponseLost = () -> isLost;
            }
            if (!isLost && request.hasKey())
            {
                auditor.onResponse(request, admission.step(), 200 == httpStatus, isDuplicate, mentions, nowMs);
            }
        });
    }

    /** Rewrites the response body to show the injected clock skew and halt. */
    private String alter(final String body)
    {
        final long offsetMs = day.clockOffsetMs();
        final String timed = 0 == offsetMs ? body : SERVER_TIME.matcher(body).replaceAll((match) ->
        {
            final long time = Long.parseLong(match.group(1));
            return "\"serverTime\":" +
                (time + RecvWindowValidator.unitOf(time).convert(offsetMs, TimeUnit.MILLISECONDS));
        });
        return request.route().endsWith("/exchangeInfo") && day.isHalted() ?
            timed.replace("\"status\":\"TRADING\"", "\"status\":\"HALT\"") : timed;
    }

    private void afterDelay(final long chars, final Runnable delivery)
    {
        final Runnable release = () ->
        {
            heldChars.addAndGet(-chars);
            delivery.run();
        };
        if (0 == admission.delayMs())
        {
            delivery.run();
        }
        else if (heldChars.addAndGet(chars) > MAX_HELD_CHARS)
        {
            release.run();
        }
        else
        {
            CompletableFuture.delayedExecutor(admission.delayMs(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(release);
        }
    }
}
