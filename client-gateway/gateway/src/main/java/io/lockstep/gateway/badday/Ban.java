package io.lockstep.gateway.badday;

import io.lockstep.gateway.badday.FaultSchedule.Draw;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelId;
import io.netty.handler.codec.http.HttpRequestDecoder;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The back-off period after an injected 429 or 418, and the requests that the bot sent during it. Not thread-safe. */
final class Ban
{
    /** Binance's limit, which bots know. */
    static final long WEIGHT_PER_MINUTE = 6_000;
    /** A request that arrives this soon may have been sent before the bot could know of the ban. */
    static final long IN_FLIGHT_MS = 500;

    private static final int MAX_EXAMPLES = 5;
    private static final int MAX_CONNECTIONS = 1_024;

    private final Draw draw;
    private final long startMs;
    private final long seconds;
    /**
     * The HTTP connections that have delivered the reject. The bot must have read it before sending another request on
     * one of them.
     */
    private final Set<ChannelId> informed = new HashSet<>();
    private final List<String> examples = new ArrayList<>();
    private long count;

    Ban(final Draw draw, final long startMs, final long seconds)
    {
        this.draw = draw;
        this.startMs = startMs;
        this.seconds = seconds;
    }

    boolean isOn(final long nowMs)
    {
        return nowMs < endMs();
    }

    private long endMs()
    {
        // A rate limit's window ends on a whole second.
        return (Fault.BAN == draw.fault() ? startMs : startMs - startMs % 1_000) + seconds * 1_000;
    }

    /**
     * Returns the error for a request, and counts the request as a violation if the bot could already have known of the
     * ban.
     */
    ApiException reject(final BotRequest request, final long nowMs)
    {
        final boolean isInformed = inform(request.channel());
        if (isInformed || nowMs - startMs > IN_FLIGHT_MS)
        {
            count++;
            if (examples.size() < MAX_EXAMPLES)
            {
                examples.add(
                    request.route() + (request.hasKey() ? "" : " without a key") + " after " + (nowMs - startMs) +
                    " ms");
            }
        }
        return Fault.BAN == draw.fault() ? ApiErrors.banned(endMs(), nowMs) :
            ApiErrors.tooMuchWeight(WEIGHT_PER_MINUTE, (endMs() - nowMs + 999) / 1_000);
    }

    /**
     * Notes that an HTTP connection has delivered the reject, and returns whether it had done so before. Always false
     * for a WebSocket, which has many requests in flight.
     */
    private boolean inform(final Channel channel)
    {
        if (null == channel || null == channel.pipeline().get(HttpRequestDecoder.class))
        {
            return false;
        }
        return informed.size() < MAX_CONNECTIONS ? !informed.add(channel.id()) : informed.contains(channel.id());
    }

    /** The finding for requests sent during the ban; null if the bot backed off. */
    Finding finding()
    {
        return 0 == count ? null : new Finding(Finding.Kind.REQUEST_DURING_BAN, startMs, count, List.of(),
            draw + " got a " + draw.fault().label() + " with Retry-After " + seconds + ", and the bot sent " + count +
            (1 == count ? " request" : " requests") + " in that time: " + String.join(", ", examples) +
            (count > examples.size() ? " and more" : ""));
    }
}
