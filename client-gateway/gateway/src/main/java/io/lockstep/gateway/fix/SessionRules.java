package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.security.RecvWindowValidator;

import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Applies the FIX session rules to the frames that a logged-on client sends: sequence numbers, CompIDs, times and the
 * administrative messages. Confined to the session's event loop.
 */
final class SessionRules
{
    private static final long MAX_CLOCK_ERROR_SECONDS = 120;
    /** The message types that FIX 4.4 defines. */
    private static final Pattern STANDARD_TYPE = Pattern.compile("[0-9A-HJ-NP-TV-Za-z]|A[A-Z]|B[A-H]");
    private static final int ALREADY_LOGGED_ON = -1176;
    private static final int BAD_SEQ_NUM = -1179;

    private final LoggedOnSession session;
    private final MessageSender sender;
    private final SessionServices services;
    private final FixDictionary dictionary;
    private final boolean isPlain;
    private long expectedSeqNum;
    /** The BeginSeqNo of the last ResendRequest, so that one gap is asked for once. */
    private long requestedSeqNum;
    private long seqNumsBeforeReset;

    SessionRules(final LoggedOnSession session, final MessageSender sender, final SessionServices services)
    {
        this.session = session;
        this.sender = sender;
        this.services = services;
        this.dictionary = services.dictionaries().get(session.profile());
        this.isPlain = FixProfile.PLAIN == session.profile();
    }

    /**
     * Consumes the Logon's sequence number. Returns the next expected number, which is lower than usual if messages are
     * missing.
     */
    long onLogon(final long seqNum, final long storedSeqNum)
    {
        expect(seqNum == storedSeqNum ? seqNum + 1 : storedSeqNum);
        return expectedSeqNum;
    }

    private void expect(final long seqNum)
    {
        expectedSeqNum = seqNum;
        session.onExpected(seqNum);
    }

    static void checkAccuracy(final FixMessage message, final long nowUs)
    {
        final long errorSeconds = TimeUnit.MICROSECONDS.toSeconds(Math.abs(message.sendingTimeUs() - nowUs) - 1) + 1;
        if (errorSeconds > MAX_CLOCK_ERROR_SECONDS)
        {
            throw new FixRejectException(
                SessionRejectReason.SENDING_TIME_ACCURACY_PROBLEM, Tags.SENDING_TIME, "SendingTime(52): must be " +
                "within " + MAX_CLOCK_ERROR_SECONDS + " s of the server's time, not " + errorSeconds + " s from it");
        }
    }

    /**
     * Returns whether the message was in sequence. Only such a message shows that the session works, so a client that
     * never fills a gap is timed out.
     */
    boolean onMessage(final Frame frame)
    {
        final long seqNum = frame.seqNum();
        if (Frame.NO_SEQ_NUM == seqNum)
        {
            session.end(EndReason.PROTOCOL_ERROR, "MsgSeqNum(34): is missing or malformed");
            return false;
        }
        final boolean isReset = isPlain && MsgTypes.SEQUENCE_RESET.equals(frame.type()) &&
            !"Y".equals(frame.find(Tags.GAP_FILL_FLAG));
        final boolean isRestart = isPlain && MsgTypes.LOGON.equals(frame.type()) && 1 == seqNum &&
            "Y".equals(frame.find(Tags.RESET_SEQ_NUM_FLAG));
        final boolean isInSequence = isReset || isRestart || seqNum == expectedSeqNum;
        try
        {
            checkCompId(frame, Tags.SENDER_COMP_ID, "SenderCompID(49)", session.senderCompId());
            checkCompId(frame, Tags.TARGET_COMP_ID, "TargetCompID(56)", session.profile().compId());
            if (isRestart)
            {
                restartNumbers(MessageParser.parse(frame, dictionary));
            }
            else if (isInSequence)
            {
                // A rejected message uses up its number too.
                expect(expectedSeqNum + (isReset ? 0 : 1));
                serve(frame);
            }
            else
            {
                onOutOfSequence(frame, seqNum);
            }
        }
        catch (final FixRejectException ex)
        {
            session.send(sender.rejectOf(seqNum, frame.type(), ex));
            if (SessionRejectReason.COMP_ID_PROBLEM == ex.reason() ||
                SessionRejectReason.SENDING_TIME_ACCURACY_PROBLEM == ex.reason())
            {
                session.end(EndReason.PROTOCOL_ERROR, ex.getMessage());
            }
            chargeQuietly();
        }
        catch (final ApiException ex)
        {
            session.send(sender.rejectOf(seqNum, frame.type(), ex.variant(!isPlain)));
            endIfBanned(ex);
            if (SessionKind.ORDER_ENTRY == session.kind())
            {
                // Charge the weight here, because the message never reached the HTTP route that normally charges it.
                chargeQuietly();
            }
        }
        return isInSequence;
    }

    /** A session that never logs out resets both sequences with another Logon. Its orders and reports go on. */
    private void restartNumbers(final FixMessage logon)
    {
        checkAccuracy(logon, session.nowUs());
        seqNumsBeforeReset += expectedSeqNum;
        requestedSeqNum = 0;
        sender.restartNumbers();
        expect(2);
        session.send(session.newLogonAnswer(logon, expectedSeqNum));
        chargeQuietly();
    }

    /** Charges a message that cannot be rejected for its weight. Only a ban has an effect. */
    void chargeQuietly()
    {
        try
        {
            services.gate().charge(session.address(), 1);
        }
        catch (final ApiException ex)
        {
            endIfBanned(ex);
        }
    }

    private void endIfBanned(final ApiException error)
    {
        if (error.isBan())
        {
            session.end(EndReason.RATE_LIMIT, MessageSender.textOf(error));
        }
    }

    private static void checkCompId(final Frame frame, final int tag, final String label, final String expected)
    {
        final String value = frame.find(tag);
        // The parser rejects an absent or empty field, with a reason of its own.
        if (null != value && !value.isEmpty() && !expected.equals(value))
        {
            throw new FixRejectException(
                SessionRejectReason.COMP_ID_PROBLEM, tag, label + ": must be " + expected + ", not " + value);
        }
    }

    private void onOutOfSequence(final Frame frame, final long seqNum)
    {
        final String text = "MsgSeqNum too " + (seqNum < expectedSeqNum ? "low" : "high") + ", expecting " +
            expectedSeqNum + " but received " + seqNum;
        if (!isPlain)
        {
            // End the session: Binance's profile has no way to fill a gap, so every later message would be rejected
            // too.
            session.send(sender.rejectOf(seqNum, frame.type(), ApiErrors.badRequest(BAD_SEQ_NUM, text, null)));
            session.end(EndReason.PROTOCOL_ERROR, text);
        }
        else if (seqNum > expectedSeqNum)
        {
            onGap(frame);
        }
        else if ("Y".equals(frame.find(Tags.POSS_DUP_FLAG)))
        {
            checkDuplicate(MessageParser.parse(frame, dictionary));
        }
        else
        {
            session.end(EndReason.PROTOCOL_ERROR, text);
        }
        chargeQuietly();
    }

    /** Drops the out-of-sequence message. The ResendRequest is open-ended, so the client sends that message again. */
    private void onGap(final Frame frame)
    {
        final boolean isLogout = MsgTypes.LOGOUT.equals(frame.type());
        // A ResendRequest is served first, or both sides would wait for each other.
        if (isLogout || MsgTypes.RESEND_REQUEST.equals(frame.type()))
        {
            serve(frame);
        }
        if (!isLogout)
        {
            requestResend();
        }
    }

    void requestResend()
    {
        if (requestedSeqNum != expectedSeqNum)
        {
            requestedSeqNum = expectedSeqNum;
            session.send(session.message(MsgTypes.RESEND_REQUEST)
                .add(Tags.BEGIN_SEQ_NO, expectedSeqNum).add(Tags.END_SEQ_NO, 0));
        }
    }

    private static void checkDuplicate(final FixMessage message)
    {
        if (!MsgTypes.SEQUENCE_RESET.equals(message.type()) &&
            message.timeUs(Tags.ORIG_SENDING_TIME) > message.sendingTimeUs())
        {
            throw new FixRejectException(
                SessionRejectReason.SENDING_TIME_ACCURACY_PROBLEM, Tags.ORIG_SENDING_TIME,
                "OrigSendingTime(122): must not be after SendingTime(52)");
        }
    }

    private void serve(final Frame frame)
    {
        if (null == dictionary.message(frame.type()) && isPlain && STANDARD_TYPE.matcher(frame.type()).matches())
        {
            throw wrongType(frame.type());
        }
        final FixMessage message = MessageParser.parse(frame, dictionary);
        message.seqNumsBeforeReset(seqNumsBeforeReset);
        final long nowUs = session.nowUs();
        if (isPlain)
        {
            checkAccuracy(message, nowUs);
        }
        if (message.isSet(Tags.POSS_DUP_FLAG))
        {
            checkDuplicate(message);
        }
        // A Heartbeat is free, because the client must send it even while its address is over the limit.
        if (!MsgTypes.HEARTBEAT.equals(message.type()))
        {
            if (serveAdministrative(message))
            {
                chargeQuietly();
            }
            else
            {
                serveApplication(message, nowUs);
            }
        }
    }

    /** Returns false for an application message. */
    private boolean serveAdministrative(final FixMessage message)
    {
        switch (message.type())
        {
            case MsgTypes.TEST_REQUEST -> session.send(
                session.message(MsgTypes.HEARTBEAT).add(Tags.TEST_REQ_ID, message.required(Tags.TEST_REQ_ID)));
            case MsgTypes.RESEND_REQUEST -> resend(message);
            case MsgTypes.SEQUENCE_RESET -> resetSequence(message.requiredLong(Tags.NEW_SEQ_NO));
            case MsgTypes.LOGOUT ->
                session.application().onLogout(() -> session.end(EndReason.LOGOUT, "Logout acknowledgment."));
            case MsgTypes.LOGON -> throw ApiErrors.badRequest(ALREADY_LOGGED_ON, "The session is logged on.", null);
            default ->
            {
                return MsgTypes.REJECT.equals(message.type()) ||
                    MsgTypes.BUSINESS_MESSAGE_REJECT.equals(message.type());
            }
        }
        return true;
    }

    private void serveApplication(final FixMessage message, final long nowUs)
    {
        // Order entry is charged by the HTTP routes that serve it.
        if (SessionKind.ORDER_ENTRY != session.kind())
        {
            services.gate().charge(session.address(), 1);
        }
        if (message.has(Tags.RECV_WINDOW))
        {
            RecvWindowValidator.check(
                Long.toString(message.sendingTimeUs()), message.optional(Tags.RECV_WINDOW), nowUs);
        }
        if (!session.application().onMessage(message))
        {
            throw wrongType(message.type());
        }
    }

    private ApiException wrongType(final String type)
    {
        return new ApiException(
            405, session.kind().wrongTypeCode(),
            "MsgType(35): a session for " + session.kind().words() + " does not serve " + type, null, null);
    }

    private void resend(final FixMessage request)
    {
        final long begin = request.requiredLong(Tags.BEGIN_SEQ_NO);
        final long end = request.requiredLong(Tags.END_SEQ_NO);
        final long last = sender.nextSeqNum() - 1;
        if (begin < 1 || begin > last)
        {
            throw FixRejectException.invalid(
                Tags.BEGIN_SEQ_NO, "BeginSeqNo(7): must be from 1 to " + last + ", not " + begin);
        }
        if (0 != end && end < begin)
        {
            throw FixRejectException.invalid(
                Tags.END_SEQ_NO, "EndSeqNo(16): must be 0 or at least " + begin + ", not " + end);
        }
        session.resender().resend(begin, 0 == end ? last : Math.min(end, last));
    }

    private void resetSequence(final long newSeqNum)
    {
        if (newSeqNum < expectedSeqNum)
        {
            throw FixRejectException.invalid(
                Tags.NEW_SEQ_NO, "NewSeqNo(36): must be at least " + expectedSeqNum + ", not " + newSeqNum);
        }
        expect(newSeqNum);
    }
}
