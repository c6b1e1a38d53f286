package io.lockstep.deploy.checker;

import io.lockstep.deploy.process.Await;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.AsyncConnection;
import io.lockstep.tools.FixClientConnection;
import io.lockstep.tools.FixReply;
import io.netty.channel.EventLoopGroup;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One FIX session, from its logon to its end. It records all reports. Thread-safe. */
final class RecordedFixSession
{
    private record Pending(Request request, Transport.AnswerHandler handler)
    {
    }

    private static final EventLoopGroup EVENT_LOOP = AsyncConnection.eventLoops(1);

    private final FixClientConnection connection = new FixClientConnection(EVENT_LOOP);
    /** By ClOrdID. */
    private final Map<String, Pending> pending = new HashMap<>();
    private final Map<Long, String> idsBySeqNum = new HashMap<>();
    private final StreamRecording stream;
    private final boolean isDropCopy;
    private final ClientHistory history;
    private final String name;
    private volatile boolean isBroken;
    private volatile boolean isLoggedOn;
    private volatile String lastClosedId;
    private volatile String lastExecId;

    /** @param previous an ended session whose recording goes on from its last ExecID, without a gap; or null. */
    RecordedFixSession(
        final long accountId, final boolean isDropCopy, final ClientHistory history, final RecordedFixSession previous)
    {
        this.lastExecId = null == previous ? null : previous.lastExecId;
        this.stream = null == lastExecId ? new StreamRecording(accountId, true) : previous.stream;
        this.isDropCopy = isDropCopy;
        this.history = history;
        this.name = "account " + accountId + (isDropCopy ? " in drop copy" : " in order entry");
    }

    /** Blocks until the session is open or has ended. */
    void logOn(final InetSocketAddress address, final SSLContext tls, final ApiKey key)
    {
        final boolean isResumed = !isDropCopy && null != lastExecId;
        connection.onClose((cause) -> history.guarded(() -> onClose(cause)).run());
        try
        {
            connection.logOn(address, tls, key, Transport.TIMEOUT_MS,
                (replies) -> history.guarded(() -> replies.forEach(this::onReply)).run(),
                Stream.ofNullable(lastExecId).map((id) -> "8014=" + id).toArray(String[]::new));
            if (isResumed)
            {
                // Wait for the end of the replay, so that a replayed report is not mistaken for the answer to a retry.
                // The answer to this mass status request follows the replay.
                connection.send("AF", List.of("584=replayed", "585=7"));
                if (!Await.until(Transport.TIMEOUT_MS, () -> isLoggedOn || isBroken))
                {
                    end();
                }
            }
        }
        catch (final IOException ex)
        {
            end();
        }
    }

    boolean isOpen()
    {
        return !isBroken && isLoggedOn;
    }

    synchronized void send(final Request request, final Transport.AnswerHandler handler)
    {
        if (!isOpen())
        {
            handler.onAnswer(ActionResult.onAll(request, ActionResult.Outcome.NOT_SENT, "no session"), "");
            return;
        }
        final String id = FixMapper.clientOrderId(request);
        idsBySeqNum.put(connection.send(FixMapper.type(request), FixMapper.fields(request)), id);
        pending.put(id, new Pending(request, handler));
    }

    /** Waits for the final report of an order, and ends the session. Without it, the checker reports the gap. */
    void finish(final String lastId)
    {
        Await.until(Transport.TIMEOUT_MS, () -> isBroken || lastId.equals(lastClosedId));
        stream.isUnbroken = !isBroken;
        end();
    }

    synchronized void end()
    {
        isBroken = true;
        connection.cut();
        final List<Pending> lost = List.copyOf(pending.values());
        pending.clear();
        lost.forEach((each) ->
            each.handler().onAnswer(ActionResult.onAll(each.request(), ActionResult.Outcome.UNKNOWN, "no answer"), ""));
    }

    private void onClose(final Throwable cause)
    {
        history.write(name + " is disconnected: " + cause);
        if (!(cause instanceof IOException))
        {
            history.fail(name + " cannot decode a message: " + cause);
        }
        end();
    }

    private synchronized void onReply(final FixReply reply)
    {
        if (isBroken)
        {
            return;
        }
        history.write(name + " reads " + reply);
        switch (reply.type())
        {
            case "A" ->
            {
                if (null == lastExecId)
                {
                    stream.subscribedNs = System.nanoTime();
                    history.add(stream);
                }
                history.tally().add(RunCounters.Note.RESUMED_FIX_SESSIONS, null == lastExecId ? 0 : 1);
                isLoggedOn = isDropCopy || null == lastExecId;
            }
            case "5" -> end();
            case "8" -> onReport(reply);
            case "9" -> answer(reply.get(11), reply);
            case "3", "j" -> answer(idsBySeqNum.get(reply.number(45)), reply);
            default ->
            {
            }
        }
    }

    private void onReport(final FixReply reply)
    {
        if ("I".equals(reply.get(150)))
        {
            isLoggedOn = true;
            return;
        }
        if (!FixMapper.isReject(reply))
        {
            final StreamRecording.Report report = FixMapper.report(reply);
            stream.reports.add(report);
            lastExecId = reply.get(17);
            history.tally().add(RunCounters.Note.DROP_COPY_REPORTS, isDropCopy ? 1 : 0);
            lastClosedId = report.facts().isFinal() ? reply.get(11) : lastClosedId;
        }
        answer(reply.get(11), reply);
    }

    private void answer(final String id, final FixReply reply)
    {
        final Pending asked = pending.remove(id);
        if (null != asked)
        {
            history.read(asked.request(), reply.toString(), () -> List.of(FixMapper.verdict(reply)), asked.handler());
        }
        else if (FixMapper.isReject(reply) && isOpen())
        {
            history.fail(name + " gets a reject of no open request: " + reply);
        }
    }
}
