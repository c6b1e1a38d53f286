package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.LingeringCloseHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import org.agrona.CloseHelper;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Numbers, frames and writes the messages of one connection. Confined to its event loop. */
final class MessageSender
{
    private static final int OTHER_REASON = 99;
    private static final int BUSINESS_OTHER = 0;
    private static final int BUSINESS_UNKNOWN_SECURITY = 2;
    private static final int BUSINESS_UNSUPPORTED_TYPE = 3;
    private static final int BUSINESS_NOT_AVAILABLE = 4;
    private static final int BUSINESS_NOT_AUTHORIZED = 6;
    private static final int UNKNOWN_SYMBOL = -1121;
    private static final int FRAMING_BYTES = 32;
    private static final int CLOSE_SECONDS = 10;

    private final Channel channel;
    private final FixProfile profile;
    private final String clientCompId;
    private final SessionServices services;
    private final Runnable flushTask = this::flush;
    private SessionJournal journal;
    private boolean storesBodies;
    private long nextSeqNum = 1;
    private long lastSentNs;
    private boolean isFlushDue;

    MessageSender(
        final Channel channel, final FixProfile profile, final String clientCompId, final SessionServices services)
    {
        this.channel = channel;
        this.profile = profile;
        this.clientCompId = clientCompId;
        this.services = services;
    }

    /** The error's message, and its detail if it has one. */
    static String textOf(final ApiException error)
    {
        return null == error.detail() ? error.getMessage() : error.getMessage() + ' ' + error.detail();
    }

    /**
     * Continues a journal's numbers, and stores each later message before it reaches the socket.
     *
     * @param withBodies false for market data, which is stale by the time of a resend.
     */
    void storeIn(final SessionJournal sessionJournal, final boolean withBodies)
    {
        journal = sessionJournal;
        storesBodies = withBodies;
        nextSeqNum = journal.lastSentSeqNum() + 1;
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter()
        {
            @Override
            public void flush(final ChannelHandlerContext context)
            {
                sessionJournal.flush();
                context.flush();
            }
        });
    }

    /** Null unless messages can be resent. */
    SessionJournal journal()
    {
        return storesBodies ? journal : null;
    }

    /** Reserves the number of the Logout that may follow, and releases the journal for the next connection. */
    void closeJournal(final boolean hasLogout)
    {
        if (null != journal && hasLogout)
        {
            journal.onSent(nextSeqNum, services.epochMicros().getAsLong(), MsgTypes.LOGOUT, null);
        }
        CloseHelper.close(journal);
        journal = null;
    }

    /** The messages so far can no longer be resent. */
    void restartNumbers()
    {
        nextSeqNum = 1;
        if (null != journal)
        {
            journal.flush();
            journal.reset();
        }
    }

    long nextSeqNum()
    {
        return nextSeqNum;
    }

    long lastSentNs()
    {
        return lastSentNs;
    }

    ChannelFuture send(final FixWriter message)
    {
        return send(message.type(), message.bytes());
    }

    ChannelFuture send(final String type, final byte[] body)
    {
        final long nowUs = services.epochMicros().getAsLong();
        if (null != journal)
        {
            journal.onSent(nextSeqNum, nowUs, storesBodies ? type : MsgTypes.HEARTBEAT, body);
        }
        return write(header(type, nextSeqNum++, nowUs), body);
    }

    void sendGapFill(final long seqNum, final long newSeqNum)
    {
        resend(seqNum, Long.MAX_VALUE, MsgTypes.SEQUENCE_RESET, new FixWriter(profile, MsgTypes.SEQUENCE_RESET)
            .add(Tags.GAP_FILL_FLAG, true).add(Tags.NEW_SEQ_NO, newSeqNum).bytes());
    }

    void resend(final long seqNum, final long sentUs, final String type, final byte[] body)
    {
        final long nowUs = services.epochMicros().getAsLong();
        write(header(type, seqNum, nowUs)
            .add(Tags.POSS_DUP_FLAG, true).addTime(Tags.ORIG_SENDING_TIME, Math.min(sentUs, nowUs)), body);
    }

    FixWriter rejectOf(final long seqNum, final String type, final FixRejectException error)
    {
        final FixWriter reject = referringTo(MsgTypes.REJECT, seqNum, type);
        if (error.namesTag())
        {
            reject.add(Tags.REF_TAG_ID, error.tag());
        }
        reject.add(Tags.SESSION_REJECT_REASON, error.reason().value(profile));
        if (FixProfile.BINANCE == profile)
        {
            reject.add(Tags.ERROR_CODE, error.reason().errorCode());
        }
        return reject.add(Tags.TEXT, error.getMessage());
    }

    FixWriter rejectOf(final long seqNum, final String type, final ApiException error)
    {
        if (FixProfile.BINANCE == profile)
        {
            return referringTo(MsgTypes.REJECT, seqNum, type).add(Tags.SESSION_REJECT_REASON, OTHER_REASON)
                .add(Tags.ERROR_CODE, error.code()).add(Tags.TEXT, textOf(error));
        }
        final int reason = switch (error.httpStatus())
        {
            case 401, 403 -> BUSINESS_NOT_AUTHORIZED;
            case 405 -> BUSINESS_UNSUPPORTED_TYPE;
            case 503 -> BUSINESS_NOT_AVAILABLE;
            default -> UNKNOWN_SYMBOL == error.code() ? BUSINESS_UNKNOWN_SECURITY : BUSINESS_OTHER;
        };
        return referringTo(MsgTypes.BUSINESS_MESSAGE_REJECT, seqNum, type)
            .add(Tags.BUSINESS_REJECT_REASON, reason).add(Tags.TEXT, error.code() + " " + textOf(error));
    }

    /** Sends a Logout and closes the connection, even if the client never reads it. */
    void logOutAndClose(final String text)
    {
        final ChannelFuture write =
            send(new FixWriter(profile, MsgTypes.LOGOUT).add(Tags.TEXT, ApiException.abbreviate(text)));
        channel.flush();
        if (channel.isActive())
        {
            LingeringCloseHandler.after(write);
            final Future<?> timeout = channel.eventLoop().schedule(this::abort, CLOSE_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener((closed) -> timeout.cancel(false));
        }
    }

    /** Closes at once. It bypasses the TLS handler, which would wait for the unread bytes. */
    void abort()
    {
        channel.unsafe().close(channel.voidPromise());
    }

    /** Whether the backlog is over the limit although the socket has been offered all of it. */
    boolean isOverrun()
    {
        if (channel.bytesBeforeWritable() <= services.limits().maxPendingBytes() || !channel.isActive())
        {
            return false;
        }
        channel.flush();
        return channel.isActive() && channel.bytesBeforeWritable() > services.limits().maxPendingBytes();
    }

    private FixWriter referringTo(final String rejectType, final long seqNum, final String type)
    {
        services.metrics().rejects.increment();
        final FixWriter reject = new FixWriter(profile, rejectType);
        // FIX 4.4 requires RefSeqNum, also for a SequenceReset whose own number is 0.
        final boolean hasNumber = seqNum > 0 || 0 == seqNum && FixProfile.PLAIN == profile;
        return (hasNumber ? reject.add(Tags.REF_SEQ_NUM, seqNum) : reject).add(Tags.REF_MSG_TYPE, type);
    }

    private FixWriter header(final String type, final long seqNum, final long nowUs)
    {
        return new FixWriter(profile, type).add(Tags.MSG_TYPE, type).add(Tags.SENDER_COMP_ID, profile.compId())
            .add(Tags.TARGET_COMP_ID, clientCompId).add(Tags.MSG_SEQ_NUM, seqNum).addTime(Tags.SENDING_TIME, nowUs);
    }

    private ChannelFuture write(final FixWriter header, final byte[] body)
    {
        final int length = header.bytes().length + body.length;
        final ByteBuf frame = channel.alloc().buffer(length + FRAMING_BYTES);
        frame.writeCharSequence(
            "8=" + FrameDecoder.BEGIN_STRING + FixWriter.SOH + "9=" + length + FixWriter.SOH,
            StandardCharsets.US_ASCII);
        int sum = sumOf(header.bytes()) + sumOf(body);
        for (int i = 0; i < frame.writerIndex(); i++)
        {
            sum += frame.getByte(i);
        }
        sum &= 0xFF;
        frame.writeBytes(header.bytes()).writeBytes(body).writeByte('1').writeByte('0').writeByte('=')
            .writeByte('0' + sum / 100).writeByte('0' + sum / 10 % 10).writeByte('0' + sum % 10)
            .writeByte(FixWriter.SOH);
        services.metrics().sent.increment();
        lastSentNs = channel.eventLoop().ticker().nanoTime();
        final ChannelFuture write = channel.write(frame);
        if (!isFlushDue)
        {
            // One system call then takes all messages of this turn of the event loop.
            isFlushDue = true;
            channel.eventLoop().execute(flushTask);
        }
        return write;
    }

    private void flush()
    {
        isFlushDue = false;
        channel.flush();
    }

    private static int sumOf(final byte[] bytes)
    {
        int sum = 0;
        for (final byte b : bytes)
        {
            sum += b;
        }
        return sum;
    }
}
