package io.lockstep.gateway.badday;

import io.lockstep.gateway.badday.Fault.Occasion;
import io.lockstep.gateway.badday.FaultSchedule.Draw;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.stream.Subscription;
import io.lockstep.gateway.stream.Topic;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Injects the faults of bad days into one subscription. It looks up the day for each message, so that a day also
 * reaches streams that were opened before it. Confined to the connection's event loop.
 */
final class StreamFaultInjector implements Subscription.Reader
{
    private static final Pattern DIFF_DEPTH = Pattern.compile(".*@depth(@[0-9]+ms)?");

    private final BadDayRegistry days;
    private final Subscription.Reader client;
    private final Channel channel;
    private final Runnable shutdown;
    private final ConnectionState connection;
    private final InetAddress address;
    /** Null for a market stream. */
    private final String apiKey;
    private final String stream;
    private final Occasion occasion;

    StreamFaultInjector(
        final BadDayRegistry days,
        final Subscription.Reader client,
        final Topic topic,
        final ApiKey key,
        final Channel channel,
        final Runnable shutdown)
    {
        this.days = days;
        this.client = client;
        this.channel = channel;
        this.shutdown = shutdown;
        connection = ConnectionState.of(channel);
        address = channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getAddress() : null;
        apiKey = null == key ? null : key.key();
        // Use a fixed name for user streams. The topic's name contains the account id, and the fault schedule must be
        // the same for every account.
        stream = null == key ? topic.name() : "user data";
        occasion = null != key ? Occasion.USER_EVENT :
            DIFF_DEPTH.matcher(stream).matches() ? Occasion.DEPTH_UPDATE : Occasion.MARKET_EVENT;
        if (null != key)
        {
            connection.apiKey = apiKey;
            final BadDay day = days.onTraffic(apiKey, address);
            if (null != day)
            {
                day.audit(OrderAuditor::onStreamOpened);
            }
        }
    }

    @Override
    public void onFrame(final ByteBuf frame)
    {
        if (connection.isCut)
        {
            frame.release();
            return;
        }
        final BadDay day = days.onTraffic(null == apiKey ? connection.apiKey : apiKey, address);
        final Draw draw = null == day ? null : day.onMessage(stream, occasion);
        if (null == draw)
        {
            if (null != day && null != apiKey)
            {
                final List<OrderMention> mentions = OrderMention.in(payloadOf(frame));
                day.audit((auditor, nowMs) -> auditor.onEvent(mentions));
            }
            client.onFrame(frame);
            return;
        }
        frame.release();
        if (Fault.DEPTH_GAP != draw.fault())
        {
            cut(day, draw);
        }
    }

    private void cut(final BadDay day, final Draw draw)
    {
        connection.isCut = true;
        if (null != connection.apiKey)
        {
            day.audit(OrderAuditor::onStreamCut);
        }
        if (draw.isHeads())
        {
            shutdown.run();
        }
        else
        {
            channel.flush().close();
        }
    }

    /** Skips the header of an unmasked WebSocket frame: two bytes, and up to eight more for the length. */
    private static String payloadOf(final ByteBuf frame)
    {
        final int lengthCode = frame.getByte(frame.readerIndex() + 1);
        final int headerBytes = lengthCode < 126 ? 2 : 126 == lengthCode ? 4 : 10;
        return frame.toString(
            frame.readerIndex() + headerBytes, frame.readableBytes() - headerBytes, StandardCharsets.UTF_8);
    }

    @Override
    public long roomBytes()
    {
        return client.roomBytes();
    }

    @Override
    public void onFramesEnd()
    {
        client.onFramesEnd();
    }

    @Override
    public void onLoss()
    {
        client.onLoss();
    }
}
