package io.lockstep.node;

import io.lockstep.status.NodeStatus;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Map;

/** Reads one peer's chain hashes from its status port. A call blocks while the peer is silent. One call at a time. */
final class PeerChainReader
{
    private final NodeConfiguration configuration;
    private final NodeConfiguration.Member member;
    private final int nodeId;
    private boolean hasSameHistory;

    /** What a request for checkpoints has shown about the peer. */
    enum Contact
    {
        NONE,
        ANSWERED,
        /** Its release serves no checkpoints. */
        INCOMPARABLE
    }

    /** @param hashes by log position; empty if the peer has sent none. */
    record Checkpoints(Contact contact, Map<Long, Long> hashes)
    {
    }

    /**
     * @param logPosition null if the peer has not answered.
     * @param hasSameHistory false for a peer that missed a restore, whose position is one of the old log.
     * @param hashes by eventSeq.
     */
    record Chain(Long logPosition, boolean hasSameHistory, Map<Long, Long> hashes)
    {
    }

    PeerChainReader(final NodeConfiguration configuration, final int nodeId)
    {
        this.configuration = configuration;
        this.member = configuration.members().get(nodeId);
        this.nodeId = nodeId;
    }

    Checkpoints checkpointsUpTo(final long logPosition)
    {
        try
        {
            final String page = PeerHttpClient.require(member, ChainQuorum.PAGE + "?upto=" + logPosition);
            return new Checkpoints(Contact.ANSWERED, PeerHttpClient.numbers(page));
        }
        catch (final FileNotFoundException ex)
        {
            // The page is missing on an earlier release, but also on a node that waits to start. Only the former serves
            // a status.
            final NodeStatus peer = PeerHttpClient.status(member);
            final boolean isOlder = peer.hasAnswered() && !peer.servesCheckpoints();
            return new Checkpoints(isOlder ? Contact.INCOMPARABLE : Contact.ANSWERED, Map.of());
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.debug("no checkpoints from node {}", nodeId, ex);
            return new Checkpoints(Contact.NONE, Map.of());
        }
    }

    Chain chainAfter(final long eventSeq)
    {
        final String text = PeerHttpClient.get(member, "/chain?after=" + eventSeq);
        if (text.isEmpty())
        {
            hasSameHistory = false;
            return new Chain(null, false, Map.of());
        }

        hasSameHistory = hasSameHistory || NodeStorage.hasSameHistory(configuration, nodeId);
        final int endOfLine = text.indexOf('\n');
        return new Chain(Long.valueOf(text.substring(0, endOfLine)), hasSameHistory,
            PeerHttpClient.numbers(text.substring(endOfLine + 1)));
    }
}
