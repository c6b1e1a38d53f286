package io.lockstep.deploy.checker;

import io.lockstep.deploy.process.Await;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.FixClientCodec;
import io.lockstep.tools.FixReply;
import org.agrona.CloseHelper;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** One FIX session, from its logon to its end. It has a thread that reads, and is thread-safe. */
final class FixConnection
{
    private record Pending(Request request, Transport.AnswerHandler handler)
    {
    }

    /** Each session has its own SenderCompID, because the gateway may not yet have noticed the end of the last. */
    private static final AtomicInteger SESSION_COUNT = new AtomicInteger();
    private static final int READ_BYTES = 16 * 1024;

    private final FixClientCodec codec = new FixClientCodec("C" + SESSION_COUNT.incrementAndGet());
    private final Socket socket = new Socket();
    private final CompletableFuture<Void> logon = new CompletableFuture<>();
    /** By ClOrdID. */
    private final Map<String, Pending> pending = new HashMap<>();
    private final Map<Long, String> idsBySeqNum = new HashMap<>();
    private final StreamRecording stream;
    private final boolean isDropCopy;
    private final ClientHistory history;
    private final String name;
    /** TLS on {@link #socket}, which is closed directly, as by a crash. */
    private volatile Socket secured;
    private volatile boolean isBroken;
    private volatile String lastClosedId;

    FixConnection(final long accountId, final boolean isDropCopy, final ClientHistory history)
    {
        this.stream = new StreamRecording(accountId, true);
        this.isDropCopy = isDropCopy;
        this.history = history;
        this.name = "account " + accountId + (isDropCopy ? " in drop copy" : " in order entry");
    }

    /** Blocks until the session is open or has ended. */
    void logOn(final InetSocketAddress address, final SSLContext tls, final ApiKey key)
    {
        try
        {
            socket.connect(address, Transport.TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            secured = tls.getSocketFactory().createSocket(socket, address.getHostString(), address.getPort(), false);
            secured.getOutputStream().write(codec.logon(key));
            new Thread(history.guarded(this::read), "fix-reader").start();
            logon.completeOnTimeout(null, Transport.TIMEOUT_MS, TimeUnit.MILLISECONDS).join();
        }
        catch (final IOException ex)
        {
            history.write(name + " has no connection: " + ex);
        }
        if (!isOpen())
        {
            end();
        }
    }

    boolean isOpen()
    {
        return !isBroken && Long.MAX_VALUE != stream.subscribedNs;
    }

    synchronized void send(final Request request, final Transport.AnswerHandler handler)
    {
        if (!isOpen())
        {
            handler.onAnswer(ActionResult.onAll(request, ActionResult.Outcome.NOT_SENT, "no session"), "");
            return;
        }
        final String id = FixMapper.clientOrderId(request);
        final byte[] message = codec.encode(FixMapper.type(request), FixMapper.fields(request));
        pending.put(id, new Pending(request, handler));
        idsBySeqNum.put(codec.seqNum(), id);
        write(message);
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
        CloseHelper.quietClose(socket);
        logon.complete(null);
        final List<Pending> lost = List.copyOf(pending.values());
        pending.clear();
        lost.forEach((each) ->
            each.handler().onAnswer(ActionResult.onAll(each.request(), ActionResult.Outcome.UNKNOWN, "no answer"), ""));
    }

    private void write(final byte[] message)
    {
        try
        {
            secured.getOutputStream().write(message);
        }
        catch (final IOException ex)
        {
            end();
        }
    }

    private void read()
    {
        final byte[] bytes = new byte[READ_BYTES];
        try
        {
            for (int length = 0; length >= 0; length = secured.getInputStream().read(bytes))
            {
                codec.decode(ByteBuffer.wrap(bytes, 0, length), this::onReply);
            }
        }
        catch (final IOException ex)
        {
            history.write(name + " is disconnected: " + ex);
        }
        finally
        {
            end();
        }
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
                stream.subscribedNs = System.nanoTime();
                history.add(stream);
                logon.complete(null);
            }
            case "1" -> write(codec.heartbeat(reply));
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
        if (!FixMapper.isReject(reply))
        {
            final StreamRecording.Report report = FixMapper.report(reply);
            stream.reports.add(report);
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
