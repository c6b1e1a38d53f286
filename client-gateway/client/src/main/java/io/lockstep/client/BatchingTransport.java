package io.lockstep.client;

import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchReader;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.client.ReplyBatchDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Gathers the commands of a busy client into batches, and takes batches of replies apart. No command waits for a timer:
 * a batch is sent when it is full, and at each poll.
 * <p>
 * The first command that could be gathered is preceded by an empty batch, which asks whether the cluster reads batches.
 * The layers above see single messages only, so each command is resent and answered on its own.
 */
final class BatchingTransport implements ClusterTransport, ClusterTransport.Receiver
{
    private static final long FIRST_ASK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_ASK_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final BatchWriter commands = new BatchWriter(CommandBatchEncoder.TEMPLATE_ID);
    private final BatchReader replies = new BatchReader();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    /** Guards the batch. It is normally uncontended, because the {@link BatchWatchdog} is the only other thread. */
    private final ReentrantLock lock = new ReentrantLock();
    private final ExchangeClient.Context context;
    private final Receiver receiver;
    private final ClusterTransport session;
    private final BatchWatchdog watchdog;
    private boolean isAccepted;
    private long batchCount;
    private long lastPollNs;
    private long askAtNs;
    private long askIntervalNs = FIRST_ASK_INTERVAL_NS;

    BatchingTransport(
        final ExchangeClient.Context context, final Receiver receiver,
        final Function<Receiver, ? extends ClusterTransport> sessions)
    {
        this.context = context;
        this.receiver = receiver;
        watchdog = new BatchWatchdog(this::flushIfFree);
        session = sessions.apply(this);
    }

    public int poll(final long nowNs)
    {
        lock.lock();
        try
        {
            lastPollNs = nowNs;
            // The second flush sends the commands that the listener has issued during the poll.
            return flushCounted() + session.poll(nowNs) + flushCounted();
        }
        finally
        {
            lock.unlock();
        }
    }

    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        lock.lock();
        try
        {
            final boolean isBusy = receiver.inFlight() >= context.batchThreshold() && session.isConnected();
            if (isBusy && isAccepted && gather(buffer, offset, length))
            {
                return OFFERED;
            }
            final long flushed = flush();
            if (OFFERED != flushed)
            {
                return flushed;
            }
            if (isBusy && !isAccepted)
            {
                ask();
            }
            return isBusy && isAccepted && gather(buffer, offset, length) ?
                OFFERED : session.offer(buffer, offset, length);
        }
        finally
        {
            lock.unlock();
        }
    }

    private boolean gather(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!commands.add(buffer, offset, length))
        {
            return false;
        }
        if (1 == commands.count())
        {
            watchdog.onBatchOpened();
        }
        return true;
    }

    /**
     * Sends an empty batch to find out whether the cluster accepts batches. A cluster below feature level 8 rejects it.
     * The probe is repeated, because the level can be raised.
     */
    private void ask()
    {
        if (lastPollNs - askAtNs >= 0 && session.maxMessageLength() > 0)
        {
            commands.begin(context.packing() ? Packing.XOR : Packing.NONE, session.maxMessageLength());
            if (OFFERED == session.offer(commands.buffer(), 0, commands.length()))
            {
                askAtNs = lastPollNs + askIntervalNs;
                askIntervalNs = Math.min(2 * askIntervalNs, MAX_ASK_INTERVAL_NS);
            }
        }
    }

    /** A batch that is back pressured stays, so that no later command overtakes it. */
    private long flush()
    {
        if (0 == commands.count())
        {
            return OFFERED;
        }
        final long offered = session.offer(commands.buffer(), 0, commands.length());
        if (OFFERED == offered)
        {
            batchCount += commands.count() > 1 ? 1 : 0;
            dropBatch();
        }
        return offered;
    }

    private int flushCounted()
    {
        return commands.count() > 0 && OFFERED == flush() ? 1 : 0;
    }

    private void flushIfFree()
    {
        if (lock.tryLock())
        {
            try
            {
                flush();
            }
            finally
            {
                lock.unlock();
            }
        }
    }

    private void dropBatch()
    {
        commands.clear();
        watchdog.onBatchClosed();
    }

    public void onMessage(final DirectBuffer buffer, final int offset, final int length)
    {
        if (BatchFormat.hasTemplate(ReplyBatchDecoder.TEMPLATE_ID, buffer, offset, length))
        {
            onBatch(buffer, offset, length);
        }
        else if (isRejectedBatch(buffer, offset, length))
        {
            isAccepted = false;
        }
        else
        {
            receiver.onMessage(buffer, offset, length);
        }
    }

    private void onBatch(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!replies.wrap(buffer, offset, length))
        {
            context.errorHandler().onError(new IllegalStateException(
                "a ReplyBatch of " + length + " bytes is malformed; its commands will be resent"));
        }
        else if (0 == replies.count())
        {
            isAccepted = true;
        }
        for (int i = 0; i < replies.count(); i++)
        {
            receiver.onMessage(replies.buffer(), replies.offset(i), replies.length(i));
        }
    }

    private boolean isRejectedBatch(final DirectBuffer buffer, final int offset, final int length)
    {
        return BatchFormat.hasTemplate(CommandResultDecoder.TEMPLATE_ID, buffer, offset, length) &&
            length >= MessageHeaderDecoder.ENCODED_LENGTH + CommandResultDecoder.BLOCK_LENGTH &&
            CommandBatchEncoder.TEMPLATE_ID == result.wrapAndApplyHeader(buffer, offset, header).refTemplateId();
    }

    public void onConnected(final int leaderMemberId)
    {
        startAnew();
        receiver.onConnected(leaderMemberId);
    }

    public void onHandOver()
    {
        receiver.onHandOver();
    }

    public void onDisconnected()
    {
        startAnew();
        receiver.onDisconnected();
    }

    public void onSessionEnded(final SessionEndReason reason)
    {
        receiver.onSessionEnded(reason);
    }

    /** The gathered commands are resent in their order. A new session may reach a restored cluster of a lower level. */
    private void startAnew()
    {
        dropBatch();
        isAccepted = false;
        askAtNs = lastPollNs;
        askIntervalNs = FIRST_ASK_INTERVAL_NS;
    }

    long batchCount()
    {
        return batchCount;
    }

    public int inFlight()
    {
        return receiver.inFlight();
    }

    public boolean isConnected()
    {
        return session.isConnected();
    }

    public long sessionId()
    {
        return session.sessionId();
    }

    public boolean hasProof()
    {
        return session.hasProof();
    }

    public Exception lastFailure()
    {
        return session.lastFailure();
    }

    /** Flushes the batch before sleeping, because the sleep waits for the responses to those commands. */
    public void idle(final int workCount)
    {
        flushIfFree();
        session.idle(workCount);
    }

    public void close()
    {
        lock.lock();
        try
        {
            flush();
        }
        finally
        {
            dropBatch();
            watchdog.close();
            session.close();
            lock.unlock();
        }
    }
}
