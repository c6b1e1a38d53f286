package io.lockstep.gateway.cluster;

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
    OrderReport order;
    Outcome outcome;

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
        final Consumer<Outcome> listener,
        final long expiresAtUs,
        final long nowNs)
    {
        return new PendingRequest(requester, command, listener, null, expiresAtUs, nowNs);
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
