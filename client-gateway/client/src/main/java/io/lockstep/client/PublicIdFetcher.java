package io.lockstep.client;

import io.lockstep.sbe.client.PublicIdReportDecoder;
import io.lockstep.sbe.client.PublicIdReportEncoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Looks up one public id at a time, and tries the gateways in turn. Each request gets one answer. Not thread-safe. */
final class PublicIdFetcher
{
    /** The correlation ids of lookups count up from here, so they never collide with those of replays. */
    private static final long FIRST_ID = Long.MIN_VALUE / 2;
    private static final int MAX_QUEUED = 4_096;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MAX_ATTEMPTS = 10;

    private final Deque<Lookup> queue = new ArrayDeque<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PublicIdReportDecoder report = new PublicIdReportDecoder();
    private final ReportQuerySender sender;
    private final ReplyDispatcher dispatcher;
    private long correlationId = FIRST_ID;
    private long sentNs;
    private int attempts;

    private record Lookup(long accountId, long orderId)
    {
    }

    PublicIdFetcher(final ReportQuerySender sender, final ReplyDispatcher dispatcher)
    {
        this.sender = sender;
        this.dispatcher = dispatcher;
    }

    static boolean isLookup(final long correlationId)
    {
        return correlationId < FIRST_ID / 2;
    }

    boolean request(final long accountId, final long orderId)
    {
        return queue.size() < MAX_QUEUED && queue.add(new Lookup(accountId, orderId));
    }

    int poll(final long nowNs)
    {
        final Lookup next = queue.peek();
        if (null == next || sender.isPaced() || attempts > 0 && nowNs - sentNs < RETRY_NS)
        {
            return 0;
        }
        if (MAX_ATTEMPTS == attempts)
        {
            // Fail all queued lookups, because each would otherwise wait through the same attempts.
            IntStream.range(0, queue.size()).forEach((i) -> fail(correlationId, ReplayStatus.UNAVAILABLE));
            return 1;
        }
        if (attempts++ > 0)
        {
            sender.changeServer();
        }
        sentNs = nowNs;
        sender.send(ReportQueryKind.PUBLIC_ID, correlationId, next.accountId(), next.orderId(), 0);
        return 1;
    }

    void onReport(final DirectBuffer buffer, final int offset)
    {
        if (correlationId == report.wrapAndApplyHeader(buffer, offset, header).correlationId() &&
            ReplayStatus.COMPLETE == report.status() && !queue.isEmpty())
        {
            finish(buffer, offset);
        }
    }

    void fail(final long id, final ReplayStatus status)
    {
        if (correlationId == id && !queue.isEmpty())
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            new PublicIdReportEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).correlationId(id)
                .accountId(queue.element().accountId()).orderId(queue.element().orderId()).publicOrderId(-1)
                .status(status);
            finish(buffer, 0);
        }
    }

    private void finish(final DirectBuffer buffer, final int offset)
    {
        queue.remove();
        correlationId++;
        attempts = 0;
        dispatcher.dispatch(buffer, offset);
    }
}
