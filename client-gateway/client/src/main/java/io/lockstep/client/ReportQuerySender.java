package io.lockstep.client;

import io.lockstep.sbe.client.ReportQueryEncoder;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes and offers ReportQueries. They bypass the table of pending commands, because their senders repeat them until
 * they are answered. Not thread-safe.
 */
final class ReportQuerySender
{
    /** The correlation id of a query that only the leader answers. */
    static final long PROBE_ID = 0;
    /** The correlation id of an empty replay, which shows whether a gateway can reach this client. */
    static final long PING_ID = -1;
    /**
     * The correlation ids of replays and snapshots count down from here, so they never collide with those of commands.
     */
    static final long FIRST_FETCH_ID = -2;

    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ReportQueryEncoder.BLOCK_LENGTH]);
    private final ReportQueryEncoder query =
        new ReportQueryEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    private final ClusterTransport transport;
    private final MessagePacer pacer;
    private long fetchId = FIRST_FETCH_ID;
    private int server;

    ReportQuerySender(final ClusterTransport transport, final MessagePacer pacer)
    {
        this.transport = transport;
        this.pacer = pacer;
    }

    boolean isConnected()
    {
        return transport.isConnected();
    }

    /** Whether the key's message limit holds the next query back. */
    boolean isPaced()
    {
        return !pacer.admitsReportQuery();
    }

    long sessionId()
    {
        return transport.sessionId();
    }

    long nextFetchId()
    {
        return --fetchId;
    }

    /** Later queries go to the next gateway. */
    void changeServer()
    {
        query.server(++server & 0x7FFF);
    }

    boolean send(final ReportQueryKind kind, final long id, final long accountId, final long after, final long last)
    {
        query.correlationId(id).accountId(accountId).afterAccountSeq(after).lastAccountSeq(last).kind(kind);
        final boolean isSent =
            pacer.admitsReportQuery() && ClusterTransport.OFFERED == transport.offer(buffer, 0, buffer.capacity());
        if (isSent)
        {
            pacer.onUntrackedSent();
        }
        return isSent;
    }
}
