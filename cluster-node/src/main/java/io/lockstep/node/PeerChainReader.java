package io.lockstep.node;

import io.lockstep.status.NodeStatus;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Map;

/** Reads one peer's chain hashes from its status port. A call blocks while the peer is silent. One call at a time. */
final class PeerChainReader
{
    /** Separates the checkpoints from the chain in one page. */
    static final String CHAIN_HEADING = "chain\n";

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

    /** @param chain null if it was not requested. */
    record Reading(Checkpoints checkpoints, Chain chain)
    {
    }

    PeerChainReader(final NodeConfiguration configuration, final int nodeId)
    {
        this.configuration = configuration;
        this.member = configuration.members().get(nodeId);
        this.nodeId = nodeId;
    }

    Reading checkpointsUpTo(final long logPosition)
    {
        return read(ChainQuorum.PAGE + "?upto=" + logPosition);
    }

    /** Also reads the chain hashes after an event. */
    Reading checkpointsAndChain(final long logPosition, final long eventSeq)
    {
        final Reading reading = read(ChainQuorum.PAGE + "?upto=" + logPosition + "&after=" + eventSeq);
        if (null != reading.chain())
        {
            return reading;
        }

        // Every release serves this page.
        final boolean isSilent = Contact.NONE == reading.checkpoints().contact();
        final String text = isSilent ? "" : PeerHttpClient.get(member, "/chain?after=" + eventSeq);
        return new Reading(reading.checkpoints(), chainOf(text));
    }

    private Reading read(final String path)
    {
        try
        {
            final String[] parts = PeerHttpClient.require(member, path).split(CHAIN_HEADING, 2);
            return new Reading(new Checkpoints(Contact.ANSWERED, PeerHttpClient.numbers(parts[0])),
                2 == parts.length ? chainOf(parts[1]) : null);
        }
        catch (final FileNotFoundException ex)
        {
            // The page is missing on an earlier release, but also on a node that waits to start. Only the former serves
            // a status.
            final NodeStatus peer = PeerHttpClient.status(member);
            final boolean isOlder = peer.hasAnswered() && !peer.servesCheckpoints();
            return new Reading(new Checkpoints(isOlder ? Contact.INCOMPARABLE : Contact.ANSWERED, Map.of()), null);
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.debug("no checkpoints from node {}", nodeId, ex);
            return new Reading(new Checkpoints(Contact.NONE, Map.of()), null);
        }
    }

    private Chain chainOf(final String text)
    {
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
