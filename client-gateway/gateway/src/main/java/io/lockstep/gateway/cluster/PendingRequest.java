package io.lockstep.gateway.cluster;

import io.lockstep.client.RequestKey;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A command or a read on its way through the agent. Only the agent's thread touches it once it is taken. */
final class PendingRequest
{
    final Requester requester;
    final ClusterCommand command;
    final Consumer<Outcome> listener;
    final ModelQuery query;
    final long expiresAtUs;
    final long submittedNs;
    final List<FillReport> fills = new ArrayList<>(2);
    /** The last event that was known when the command was sent, or when the read was taken. */
    long seenEventSeq;
    /** Null for a query, and when the cluster's feature level ignores keys. */
    RequestKey key;
    /** Null unless the cluster has said that the command is a copy. */
    FirstCopy firstCopy;
    OrderReport order;
    Outcome outcome;

    /**
     * The copy that got the verdict.
     *
     * @param isOwn         whether this command was that copy, and was resent because its answer was lost.
     * @param isDuplicate   whether that copy was a duplicate already.
     * @param eventSeq      its last event.
     * @param clusterTimeNs when it was judged.
     */
    record FirstCopy(boolean isOwn, boolean isDuplicate, long eventSeq, long clusterTimeNs)
    {
    }

    private PendingRequest(
        final Requester requester,
        final ClusterCommand command,
        final Consumer<Outcome> listener,
        final ModelQuery query,
        final long expiresAtUs,
        final long submittedNs)
    {
        this.requester = requester;
        this.command = command;
        this.listener = listener;
        this.query = query;
        this.expiresAtUs = expiresAtUs;
        this.submittedNs = submittedNs;
    }

    static PendingRequest of(
        final Requester requester,
        final ClusterCommand command,
        final RequestKey key,
        final Consumer<Outcome> listener,
        final long expiresAtUs,
        final long nowNs)
    {
        final PendingRequest request = new PendingRequest(requester, command, listener, null, expiresAtUs, nowNs);
        request.key = key;
        return request;
    }

    static PendingRequest of(final ModelQuery query, final long nowNs)
    {
        return new PendingRequest(query.requester(), null, null, query, 0, nowNs);
    }

    boolean isRead()
    {
        return null != query;
    }
}
