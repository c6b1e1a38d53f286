package io.lockstep.client;

import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ReplayEndDecoder;
import io.lockstep.sbe.client.ReplayEntryDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Fetches one replay or snapshot at a time, and tries the gateways in turn. Not thread-safe. */
final class ReportFetcher
{
    /** Each attempt may be silent for this much longer than the one before. */
    private static final long SILENCE_STEP_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReplayEntryDecoder entry = new ReplayEntryDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final List<DirectBuffer> snapshot = new ArrayList<>();
    private final ReportQuerySender sender;
    private final Receiver receiver;
    private AccountCursor account;
    private ReportQueryKind kind;
    private long lastAccountSeq;
    private long correlationId;
    private long timeoutNs;
    private long lastPollNs;
    private long stalledNs;
    private long silentNs;
    private long maxSilenceNs;
    private int silentAttempts;
    private int expiredAnswers;
    private int serverCount;
    private boolean isSent;

    interface Receiver
    {
        /** The account's next report. The receiver advances the cursor. */
        void onReplayed(AccountCursor account, DirectBuffer buffer, int offset);

        void onFetched(AccountCursor account, long lastAccountSeq, ReplayStatus status);
    }

    ReportFetcher(final ReportQuerySender sender, final Receiver receiver)
    {
        this.sender = sender;
        this.receiver = receiver;
    }

    static UnsafeBuffer copyOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        return copy;
    }

    boolean isActive()
    {
        return null != account;
    }

    /** Fetches the reports up to {@code lastSeq}, or a snapshot if the cursor has already reached {@code lastSeq}. */
    void start(final AccountCursor cursor, final long lastSeq, final long maxStallNs, final long nowNs)
    {
        account = cursor;
        kind = lastSeq > cursor.accountSeq ? ReportQueryKind.REPLAY : ReportQueryKind.SNAPSHOT;
        lastAccountSeq = lastSeq;
        timeoutNs = maxStallNs;
        lastPollNs = nowNs;
        stalledNs = 0;
        silentAttempts = 0;
        expiredAnswers = 0;
        retryAfter(0);
    }

    void retryAfter(final long delayNs)
    {
        correlationId = sender.nextFetchId();
        snapshot.clear();
        isSent = false;
        silentNs = 0;
        maxSilenceNs = delayNs;
    }

    int poll(final long nowNs)
    {
        // Time spent in an election or in a pause of this process does not count towards a gateway's timeout.
        final long elapsedNs = sender.isConnected() ? Math.max(0, Math.min(nowNs - lastPollNs, SILENCE_STEP_NS)) : 0;
        lastPollNs = nowNs;
        stalledNs += elapsedNs;
        silentNs += elapsedNs;
        if (stalledNs > timeoutNs)
        {
            finish(ReplayStatus.UNAVAILABLE);
            return 1;
        }
        if (isSent && silentNs > maxSilenceNs)
        {
            silentAttempts++;
            expiredAnswers = 0;
            tryNextServer();
        }
        else if (!isSent && silentNs >= maxSilenceNs &&
            sender.send(kind, correlationId, account.accountId, account.accountSeq, lastAccountSeq))
        {
            isSent = true;
            silentNs = 0;
            maxSilenceNs = (silentAttempts + 1) * SILENCE_STEP_NS;
            return 1;
        }
        return 0;
    }

    private void tryNextServer()
    {
        sender.changeServer();
        retryAfter(RETRY_NS);
    }

    void onServerCount(final int count)
    {
        serverCount = count;
    }

    void onEntry(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!isActive() || correlationId != entry.wrapAndApplyHeader(buffer, offset, header).correlationId())
        {
            return;
        }
        final int inner = entry.limit();
        silentNs = 0;
        stalledNs = 0;
        if (ReportQueryKind.SNAPSHOT == kind)
        {
            snapshot.add(copyOf(buffer, inner, offset + length - inner));
        }
        else if (report.wrapAndApplyHeader(buffer, inner, header).accountSeq() != account.accountSeq + 1)
        {
            retryAfter(RETRY_NS);
        }
        else
        {
            expiredAnswers = 0;
            receiver.onReplayed(account, buffer, inner);
            if (account.accountSeq == lastAccountSeq)
            {
                finish(ReplayStatus.COMPLETE);
            }
        }
    }

    void onEnd(final ReplayEndDecoder end)
    {
        if (!isActive() || correlationId != end.correlationId())
        {
            return;
        }
        final ReplayStatus status = end.status();
        if (ReportQueryKind.SNAPSHOT == kind && ReplayStatus.COMPLETE == status && snapshot.size() == end.entryCount())
        {
            account.snapshot = List.copyOf(snapshot);
            account.snapshotSeq = end.accountSeq();
            finish(status);
        }
        else if (ReplayStatus.UNKNOWN_SEQUENCE == status ||
            ReplayStatus.EXPIRED == status && ++expiredAnswers >= expiredLimit())
        {
            finish(status);
        }
        else
        {
            expiredAnswers = ReplayStatus.EXPIRED == status ? expiredAnswers : 0;
            tryNextServer();
        }
    }

    /**
     * How many EXPIRED answers in a row end a fetch. Every gateway must answer so, because one may keep reports longer.
     */
    private int expiredLimit()
    {
        return Math.max(2, serverCount);
    }

    void finish(final ReplayStatus status)
    {
        final AccountCursor finished = account;
        if (null != finished)
        {
            account = null;
            snapshot.clear();
            receiver.onFetched(finished, lastAccountSeq, status);
        }
    }
}
