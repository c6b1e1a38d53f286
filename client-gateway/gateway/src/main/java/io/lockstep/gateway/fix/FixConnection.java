package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.ConnectionLimiter;
import io.lockstep.gateway.http.RequestBurstLimiter;
import io.lockstep.gateway.security.ApiKey;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A FIX connection. It handles the Logon, and then dispatches frames to the session, yielding to the event loop's other
 * connections. It applies back pressure while the application is full or the client is slow. Confined to its loop.
 */
final class FixConnection extends SimpleChannelInboundHandler<Frame>
{
    static final int LOGON_SECONDS = 10;

    private static final Logger LOGGER = LoggerFactory.getLogger(FixConnection.class);
    private static final int LOGON_WEIGHT = 2;
    private static final int GARBLED = -1177;
    private static final int EXPECTED_LOGON = -1180;

    private final Queue<Frame> waiting = new ArrayDeque<>();
    private final RequestBurstLimiter turn = new RequestBurstLimiter();
    private final Runnable serveTask = this::serve;
    private final SessionKind kind;
    private final SessionServices services;
    private final ConnectionLimiter connections;
    private ChannelHandlerContext context;
    private Future<?> logonTimeout;
    private LoggedOnSession session;
    /** Whether the Logon waits for the {@link LogonReplayGuard}. */
    private boolean isClaiming;
    private boolean isRefused;
    private boolean isInputEnded;
    private boolean isServing;

    FixConnection(final SessionKind kind, final SessionServices services, final ConnectionLimiter connections)
    {
        this.kind = kind;
        this.services = services;
        this.connections = connections;
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext handlerContext)
    {
        context = handlerContext;
        logonTimeout = context.executor().schedule(() -> context.close(), LOGON_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext handlerContext, final Frame frame)
    {
        (Frame.GARBLED == frame ? services.metrics().garbled : services.metrics().received).increment();
        if (isClaiming)
        {
            waiting.add(frame);
            context.channel().config().setAutoRead(false);
        }
        else if (null == session && !isRefused)
        {
            logOn(frame);
        }
        else if (null != session && session.isOpen())
        {
            waiting.add(frame);
            serve();
        }
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext handlerContext)
    {
        turn.onReadComplete();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext handlerContext)
    {
        if (context.channel().isWritable())
        {
            // Defer to a task to avoid re-entering the application: a flush fires this event, and the application may
            // be the one flushing.
            context.executor().execute(() ->
            {
                // Serve the input first. Otherwise an application that always has more to send would starve the input.
                serve();
                if (null != session && session.isOpen())
                {
                    session.resender().drain();
                    session.application().onWritable();
                }
            });
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext handlerContext)
    {
        logonTimeout.cancel(false);
        onInputEnd();
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext handlerContext, final Object event)
    {
        if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent)
        {
            // Defer to a task, because the TLS handler reports the close before it passes on the last bytes received.
            context.executor().execute(this::onInputEnd);
        }
        else if (event instanceof IdleStateEvent && null == session)
        {
            // Evicted by the connection limit.
            context.close();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext handlerContext, final Throwable cause)
    {
        if (cause instanceof IOException || cause instanceof DecoderException)
        {
            LOGGER.debug("connection {} failed", context.channel(), cause);
            context.close();
            return;
        }
        LOGGER.error("FIX connection {} failed", context.channel(), cause);
        if (null == session)
        {
            context.close();
        }
        else
        {
            session.logout("internal error");
        }
    }

    private void onInputEnd()
    {
        isInputEnded = true;
        if (null == session && !isClaiming)
        {
            context.close();
        }
        else
        {
            serve();
        }
    }

    /** Messages that arrived before a disconnect are still served: a client may send cancels and leave. */
    private void serve()
    {
        if (isServing || null == session)
        {
            return;
        }
        isServing = true;
        try
        {
            while (session.isOpen() && !waiting.isEmpty() && hasRoom() && turn.tryTake(context, serveTask))
            {
                session.onFrame(waiting.remove());
            }
        }
        catch (final RuntimeException ex)
        {
            exceptionCaught(context, ex);
        }
        isServing = false;
        // Do not end the session while the application is full: it may hold a request that it has not started, which
        // would be dropped.
        if (isInputEnded && waiting.isEmpty() && hasRoom())
        {
            context.flush();
            session.end(EndReason.DISCONNECT, null);
        }
        if (session.isOpen())
        {
            context.channel().config().setAutoRead(waiting.isEmpty());
        }
    }

    private boolean hasRoom()
    {
        return session.application().hasRoom() &&
            (isInputEnded || context.channel().isWritable() && !session.resender().isActive());
    }

    private void logOn(final Frame frame)
    {
        logonTimeout.cancel(false);
        final Channel channel = context.channel();
        final InetAddress address = ConnectionLimiter.addressOf(channel);
        final FixProfile profile =
            FixProfile.BINANCE.compId().equals(frame.find(Tags.TARGET_COMP_ID)) ? FixProfile.BINANCE : FixProfile.PLAIN;
        final String compId = frame.find(Tags.SENDER_COMP_ID);
        final MessageSender sender =
            new MessageSender(channel, profile, null == compId || compId.isEmpty() ? "UNKNOWN" : compId, services);
        refusingOnError(frame, profile, sender, () ->
        {
            services.gate().charge(address, LOGON_WEIGHT);
            connections.requireRoom(channel);
            final FixMessage logon = parseLogon(frame, profile);
            final LogonAuthenticator authenticator = new LogonAuthenticator(services, profile, kind, address);
            final ApiKey key = authenticator.authenticate(logon);
            final LoggedOnSession asked =
                new LoggedOnSession(channel, profile, kind, logon, key, sender, services, serveTask);
            final CompletableFuture<ApiException> claim = authenticator.claim(logon, key);
            isClaiming = true;
            claim.thenAcceptAsync(
                (error) -> onClaimed(frame, sender, asked, error), claim.isDone() ? Runnable::run : context.executor())
                .exceptionally((failure) ->
                {
                    exceptionCaught(context, failure);
                    return null;
                });
        });
    }

    private void onClaimed(
        final Frame logon, final MessageSender sender, final LoggedOnSession asked, final ApiException error)
    {
        isClaiming = false;
        refusingOnError(logon, asked.profile(), sender, () ->
        {
            if (null != error)
            {
                throw error;
            }
            asked.admit();
            session = asked;
        });
        if (null != session)
        {
            connections.beginAnswer(context.channel());
            session.start();
            serve();
        }
    }

    private void refusingOnError(
        final Frame frame, final FixProfile profile, final MessageSender sender, final Runnable step)
    {
        final boolean continues =
            FixProfile.PLAIN == profile && frame.seqNum() > 1 && !"Y".equals(frame.find(Tags.RESET_SEQ_NUM_FLAG));
        try
        {
            step.run();
        }
        catch (final FixRejectException ex)
        {
            refuse(sender, FixProfile.BINANCE == profile ? sender.rejectOf(frame.seqNum(), frame.type(), ex) : null,
                ex.getMessage(), continues);
        }
        catch (final ApiException ex)
        {
            refuse(sender, FixProfile.BINANCE == profile ? sender.rejectOf(frame.seqNum(), frame.type(), ex) : null,
                MessageSender.textOf(ex), continues && SequenceNegotiator.RESET_REQUIRED != ex.code());
        }
    }

    private FixMessage parseLogon(final Frame frame, final FixProfile profile)
    {
        if (!frame.isMessage())
        {
            throw ApiErrors.badRequest(GARBLED, null != frame.fault() ? frame.fault() :
                "The message is garbled: check BeginString(8), BodyLength(9), MsgType(35) and CheckSum(10).", null);
        }
        if (!MsgTypes.LOGON.equals(frame.type()))
        {
            throw ApiErrors.badRequest(EXPECTED_LOGON, "The first message must be a Logon.", null);
        }
        return MessageParser.parse(frame, services.dictionaries().get(profile));
    }

    /**
     * Rejects a Logon. Standard FIX sends only a Logout. Binance's profile first sends a Reject, which carries the
     * error code.
     */
    private void refuse(final MessageSender sender, final FixWriter reject, final String text, final boolean continues)
    {
        isRefused = true;
        services.metrics().refusedLogons.increment();
        if (continues && 1 == sender.nextSeqNum())
        {
            // Disconnect without a Logout. The client's engine would count a Logout from outside the stored session in
            // its sequence, and then skip a real message.
            LOGGER.info("disconnecting a Logon that continues a FIX session: {}", ApiException.abbreviate(text));
            context.close();
            return;
        }
        if (null != reject)
        {
            sender.send(reject);
        }
        sender.logOutAndClose(text);
    }
}
