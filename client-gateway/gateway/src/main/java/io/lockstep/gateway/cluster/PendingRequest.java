package io.lockstep.gateway.cluster;

import io.lockstep.client.RequestKey;
import io.lockstep.sbe.client.PayoutState;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A command or a read in flight. Once dequeued, it is confined to the agent's thread. */
final class PendingRequest
{
    final Caller caller;
    final ClusterCommand command;
    final CompletableFuture<Outcome> result;
    final ModelQuery<?> query;
    final long expiresAtUs;
    final long submittedNs;
    final List<FillReport> fills = new ArrayList<>(2);
    /** The highest known eventSeq when the command was sent, or the event that the read waits for. */
    long seenEventSeq;
    /** The account whose orders are read. */
    long accountId;
    /** The idempotency key. Null for a query, and if the cluster's feature level ignores keys. */
    RequestKey key;
    /** Null unless the cluster has reported the command as a copy of an earlier one. */
    FirstCopy firstCopy;
    OrderReport order;
    /** The order of the last of the fills, if it was the taker; otherwise 0. */
    long takerOrderId;
    Outcome outcome;
    /** From the last SiteReport, which precedes the result. */
    long siteEpoch;
    PayoutState payoutState = PayoutState.NONE;

    /**
     * The first copy of a request that the cluster processed. Later copies get its result.
     *
     * @param isOwn whether this command was that copy, and was resent because its reply was lost.
     * @param isDuplicate whether that copy was itself a duplicate.
     */
    record FirstCopy(boolean isOwn, boolean isDuplicate, long eventSeq, long clusterTimeNs)
    {
    }

    private PendingRequest(
        final Caller caller,
        final ClusterCommand command,
        final CompletableFuture<Outcome> result,
        final ModelQuery<?> query,
        final long expiresAtUs,
        final long submittedNs)
    {
        this.caller = caller;
        this.command = command;
        this.result = result;
        this.query = query;
        this.expiresAtUs = expiresAtUs;
        this.submittedNs = submittedNs;
    }

    static PendingRequest of(
        final Caller caller,
        final ClusterCommand command,
        final RequestKey key,
        final CompletableFuture<Outcome> result,
        final long expiresAtUs,
        final long nowNs)
    {
        final PendingRequest request = new PendingRequest(caller, command, result, null, expiresAtUs, nowNs);
        request.key = key;
        return request;
    }

    static PendingRequest of(final Caller caller, final ModelQuery<?> query, final long nowNs)
    {
        return new PendingRequest(caller, null, null, query, 0, nowNs);
    }

    boolean isRead()
    {
        return null != query;
    }
}
