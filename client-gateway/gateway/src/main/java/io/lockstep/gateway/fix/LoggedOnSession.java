package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.ConnectionLimiter;
import io.lockstep.gateway.limits.FixedWindowCounter;
import io.lockstep.gateway.report.ReportId;
import io.lockstep.gateway.security.ApiKey;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetAddress;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** The life of a session from its accepted Logon to its end: heartbeats, the message limit, and its application. */
final class LoggedOnSession implements FixSession
{
    private static final Logger LOGGER = LoggerFactory.getLogger(LoggedOnSession.class);
    private static final int TICKS_PER_INTERVAL = 10;
    /** A client's Heartbeat may be late by this part of the interval before it gets a TestRequest. */
    private static final int GRACE_DIVISOR = 5;

    private final String id = UUID.randomUUID().toString();
    private final FixedWindowCounter messages =
        new FixedWindowCounter(TimeUnit.SECONDS.toMillis(MESSAGE_WINDOW_SECONDS));
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Channel channel;
    private final InetAddress address;
    private final FixProfile profile;
    private final SessionKind kind;
    private final FixMessage logon;
    private final ApiKey key;
    private final MessageSender sender;
    private final SessionServices services;
    private final Runnable resumeInput;
    private final SessionRules rules;
    private final long intervalNs;
    private final MessageResender resender;
    private SessionJournal journal;
    private boolean isContinued;
    private FixApplication application;
    private Future<?> timer;
    private long lastReceivedNs;
    private long testRequestNs;
    private boolean isTestRequested;
    private volatile boolean isOpen;

    LoggedOnSession(
        final Channel channel,
        final FixProfile profile,
        final SessionKind kind,
        final FixMessage logon,
        final ApiKey key,
        final MessageSender sender,
        final SessionServices services,
        final Runnable resumeInput)
    {
        this.channel = channel;
        this.address = ConnectionLimiter.addressOf(channel);
        this.profile = profile;
        this.kind = kind;
        this.logon = logon;
        this.key = key;
        this.sender = sender;
        this.services = services;
        this.resumeInput = resumeInput;
        this.intervalNs = TimeUnit.SECONDS.toNanos(logon.requiredLong(Tags.HEART_BT_INT));
        this.rules = new SessionRules(this, sender, services);
        this.resender = new MessageResender(this, sender, services.directory());
    }

    /** Registers the session and creates its application. If that fails, it undoes the registration and throws. */
    void admit()
    {
        services.registry().add(this);
        try
        {
            // Check the key again, because a revocation just before the registration would not have ended this session.
            services.gate().current(key);
            if (FixProfile.PLAIN == profile && null != services.directory())
            {
                journal = services.directory().open(key.accountId(), kind, senderCompId());
            }
            isContinued = SequenceNegotiator.continues(logon, profile, journal);
            application = services.applications().get(kind).create(this);
        }
        catch (final RuntimeException ex)
        {
            if (null != journal && journal.lastSentSeqNum() > 0 && logon.seqNum() > 1 &&
                !logon.isSet(Tags.RESET_SEQ_NUM_FLAG))
            {
                // The Logout that rejects this Logon belongs to the stored session, so it uses that session's next
                // sequence number.
                sender.storeIn(journal, false);
                sender.closeJournal(true);
            }
            else
            {
                CloseHelper.close(journal);
            }
            services.registry().remove(this);
            throw ex;
        }
    }

    /** Answers the Logon. */
    void start()
    {
        isOpen = true;
        services.metrics().onLogon(kind);
        lastReceivedNs = nowNs();
        final long tickNs = intervalNs / TICKS_PER_INTERVAL;
        timer = channel.eventLoop().scheduleWithFixedDelay(this::onTick, tickNs, tickNs, TimeUnit.NANOSECONDS);
        if (null != journal)
        {
            if (!isContinued)
            {
                journal.reset();
            }
            sender.storeIn(journal, SessionKind.MARKET_DATA != kind);
        }
        final long expectedSeqNum = rules.onLogon(logon.seqNum(), isContinued ? journal.expectedSeqNum() : 1);
        final long answerSeqNum = sender.nextSeqNum();
        sender.send(newLogonAnswer(logon, expectedSeqNum));
        LOGGER.debug("{} logged on", this);
        application.onLogon();
        if (null != journal)
        {
            // Save the journal now, because onLogon has set the report from which this session starts.
            journal.save();
        }
        if (logon.optionalLong(Tags.NEXT_EXPECTED_MSG_SEQ_NUM, answerSeqNum) < answerSeqNum)
        {
            resender.resend(logon.requiredLong(Tags.NEXT_EXPECTED_MSG_SEQ_NUM), answerSeqNum);
        }
        else if (expectedSeqNum <= logon.seqNum() && !logon.has(Tags.NEXT_EXPECTED_MSG_SEQ_NUM))
        {
            rules.requestResend();
        }
    }

    FixWriter newLogonAnswer(final FixMessage request, final long expectedSeqNum)
    {
        final FixWriter answer = message(MsgTypes.LOGON)
            .add(Tags.ENCRYPT_METHOD, 0).add(Tags.HEART_BT_INT, logon.requiredLong(Tags.HEART_BT_INT));
        if (FixProfile.BINANCE == profile)
        {
            answer.add(Tags.UUID, id);
        }
        else if (request.isSet(Tags.RESET_SEQ_NUM_FLAG))
        {
            answer.add(Tags.RESET_SEQ_NUM_FLAG, true);
        }
        if (request.has(Tags.NEXT_EXPECTED_MSG_SEQ_NUM))
        {
            answer.add(Tags.NEXT_EXPECTED_MSG_SEQ_NUM, expectedSeqNum);
        }
        return answer;
    }

    void onExpected(final long seqNum)
    {
        if (null != journal)
        {
            journal.expect(seqNum);
        }
    }

    MessageResender resender()
    {
        return resender;
    }

    /** The client has shown that it is alive. */
    void onClientProgress()
    {
        lastReceivedNs = nowNs();
        isTestRequested = false;
    }

    @Override
    public ReportId lastReport()
    {
        return isContinued ? journal.lastReport() : null;
    }

    @Override
    public void onReport(final long eventSeq, final long orderId)
    {
        if (null != journal)
        {
            journal.lastReport(new ReportId(eventSeq, orderId));
        }
    }

    void onFrame(final Frame frame)
    {
        if (messages.add(nowMs(), 1) > maxMessages() && 0 != maxMessages())
        {
            end(EndReason.RATE_LIMIT, "Too many messages; current limit is " + maxMessages() + " messages per " +
                MESSAGE_WINDOW_SECONDS + " seconds.");
        }
        else if (null != frame.fault())
        {
            end(EndReason.PROTOCOL_ERROR, frame.fault());
        }
        else if (!frame.isMessage())
        {
            rules.chargeQuietly();
        }
        else if (rules.onMessage(frame))
        {
            onClientProgress();
        }
    }

    FixApplication application()
    {
        return application;
    }

    private void onTick()
    {
        final long nowNs = nowNs();
        if (channel.isActive() && (!application.hasRoom() || resender.isSeeking()))
        {
            // The gateway is not reading, so the silence is not the client's fault.
            onClientProgress();
        }
        if (isTestRequested && nowNs - testRequestNs >= intervalNs)
        {
            end(EndReason.HEARTBEAT_TIMEOUT, "the TestRequest was not answered within HeartBtInt(108)");
        }
        else if (!isTestRequested && nowNs - lastReceivedNs >= intervalNs + intervalNs / GRACE_DIVISOR)
        {
            isTestRequested = true;
            testRequestNs = nowNs;
            send(message(MsgTypes.TEST_REQUEST).add(Tags.TEST_REQ_ID, nowMs()));
        }
        else if (nowNs - sender.lastSentNs() >= intervalNs - intervalNs / TICKS_PER_INTERVAL)
        {
            send(message(MsgTypes.HEARTBEAT));
        }
    }

    /** Ends the session. A null text sends no Logout, and drops what has not been sent. Callable from any thread. */
    void end(final EndReason reason, final String text)
    {
        onEventLoop(() ->
        {
            if (!isOpen)
            {
                return;
            }
            isOpen = false;
            timer.cancel(false);
            // Notify the application before sending the Logout, because the client may log on again as soon as it
            // receives that.
            application.onEnding();
            sender.closeJournal(null != text);
            services.registry().remove(this);
            services.metrics().onEnd(kind, reason);
            if (EndReason.LOGOUT != reason && EndReason.DISCONNECT != reason && EndReason.SHUTDOWN != reason)
            {
                LOGGER.info("{} ended: {}", this, reason);
            }
            if (null == text)
            {
                sender.abort();
            }
            else
            {
                sender.logOutAndClose(text);
            }
            // Close the application in a separate task, because the application itself may be the caller.
            channel.eventLoop().execute(this::closeApplication);
        });
    }

    private void closeApplication()
    {
        resender.drain();
        application.onClose();
        application.closingWork().whenComplete((result, error) -> ended.complete(null));
    }

    /** Announces the gateway's stop and ends the session. The result completes with the application's closing work. */
    CompletableFuture<Void> shutDown()
    {
        if (FixProfile.BINANCE == profile)
        {
            send(message(MsgTypes.NEWS).add(Tags.HEADLINE, "Your connection is about to be closed. Please reconnect."));
        }
        end(EndReason.SHUTDOWN, "the gateway is stopping");
        return ended;
    }

    @Override
    public void send(final FixWriter message)
    {
        final byte[] body = message.bytes();
        onEventLoop(() ->
        {
            if (isOpen)
            {
                sender.send(message.type(), body);
                if (sender.isOverrun())
                {
                    end(EndReason.SLOW_READER, null);
                }
            }
        });
    }

    @Override
    public void reject(final FixMessage message, final ApiException error)
    {
        send(sender.rejectOf(message.seqNum(), message.type(), error.variant(FixProfile.BINANCE == profile)));
    }

    @Override
    public void logout(final String text)
    {
        end(EndReason.APPLICATION, text);
    }

    @Override
    public void resume()
    {
        onEventLoop(resumeInput);
    }

    private void onEventLoop(final Runnable task)
    {
        if (channel.eventLoop().inEventLoop())
        {
            task.run();
            return;
        }
        try
        {
            channel.eventLoop().execute(task);
        }
        catch (final RejectedExecutionException ex)
        {
            LOGGER.debug("{} has outlived its event loop", this);
        }
    }

    private long nowNs()
    {
        return channel.eventLoop().ticker().nanoTime();
    }

    private long nowMs()
    {
        return TimeUnit.MICROSECONDS.toMillis(services.epochMicros().getAsLong());
    }

    @Override
    public FixProfile profile()
    {
        return profile;
    }

    @Override
    public SessionKind kind()
    {
        return kind;
    }

    @Override
    public ApiKey key()
    {
        return key;
    }

    @Override
    public InetAddress address()
    {
        return address;
    }

    @Override
    public String senderCompId()
    {
        return logon.required(Tags.SENDER_COMP_ID);
    }

    @Override
    public String id()
    {
        return id;
    }

    @Override
    public FixMessage logon()
    {
        return logon;
    }

    @Override
    public long nowUs()
    {
        return services.epochMicros().getAsLong() + services.gate().interceptor().clockOffsetUs(key());
    }

    @Override
    public Channel channel()
    {
        return channel;
    }

    @Override
    public boolean isOpen()
    {
        return isOpen;
    }

    @Override
    public boolean isWritable()
    {
        return channel.isWritable();
    }

    @Override
    public long messageCount()
    {
        return messages.count(nowMs());
    }

    @Override
    public long maxMessages()
    {
        return services.limits().maxMessages();
    }

    @Override
    public String toString()
    {
        return "FIX " + kind.words() + " session " + senderCompId() + " of account " + key.accountId();
    }
}
