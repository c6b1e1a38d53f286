package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.lockstep.sbe.EventStream;
import org.agrona.DirectBuffer;

/** One attempt to find a {@link SeenHistory} in a node's recording of events. It never blocks. Not thread-safe. */
final class HistoryReplayer implements AutoCloseable
{
    private static final int FRAGMENT_LIMIT = 1_024;

    private final SeenHistory seen;
    private final long targetEventSeq;
    private final ChainVerifier verifier;
    private final ArchiveReplayer node;
    private final ControlledFragmentHandler handler = this::onFragment;
    private String problem;
    private boolean isFound;

    HistoryReplayer(
        final EventTail.Context context,
        final Aeron aeron,
        final PrincipalKey key,
        final String endpoint,
        final SeenHistory seen,
        final long nowNs)
    {
        this.seen = seen;
        // The checkpoint's own event is not replayed, so read at least the next event, whose hash confirms the
        // checkpoint.
        targetEventSeq = Math.max(seen.lastEventSeq(), seen.from().eventSeq() + 1);
        verifier = new ChainVerifier(seen.from(), 0);
        node = new ArchiveReplayer(
            context, aeron, key, endpoint, verifier.position(), EventStream.CHECK_STREAM_ID, nowNs);
    }

    boolean isFound()
    {
        return isFound;
    }

    /** @throws NodeFailoverException if the node lacks the history, or cannot be read. */
    int poll(final long nowNs)
    {
        if (!node.isFollowing())
        {
            return pollHandshake(nowNs);
        }
        final int received = node.image().controlledPoll(handler, FRAGMENT_LIMIT);
        if (null != problem)
        {
            throw new NodeFailoverException(NodeFailureReason.BROKEN, problem);
        }
        isFound = verifier.eventSeq() >= (node.isCaughtUp() ? seen.lastEventSeq() : targetEventSeq);
        if (!isFound && node.isCaughtUp())
        {
            throw new NodeFailoverException(NodeFailureReason.BEHIND, "its last event is " + verifier.eventSeq());
        }
        return isFound ? 1 : received + node.pollFollowing(nowNs, verifier.position(), received);
    }

    private int pollHandshake(final long nowNs)
    {
        try
        {
            return node.poll(nowNs);
        }
        catch (final NodeFailoverException ex)
        {
            // A node that has already deleted these events is far beyond them and has nothing to compare, so it passes.
            isFound = node.hasDeletedStart();
            if (!isFound)
            {
                throw ex;
            }
            return 1;
        }
    }

    private ControlledFragmentHandler.Action onFragment(
        final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        problem = verifier.verify(buffer, offset, length, header.position(), header.flags());
        if (null == problem)
        {
            verifier.accept();
            final long eventSeq = verifier.eventSeq();
            if (seen.eventSeq() == eventSeq && seen.chainHash() != verifier.chainHash())
            {
                problem = "its event " + eventSeq + " has another chain hash";
            }
            else if (seen.replyEventSeq() == eventSeq && eventSeq > seen.eventSeq() &&
                HistoryMark.timeNsOf(buffer, offset) > seen.replyTimeNs())
            {
                problem = "its event " + eventSeq + " is younger than the reply that named it";
            }
        }
        return null == problem && verifier.eventSeq() < targetEventSeq ?
            ControlledFragmentHandler.Action.CONTINUE : ControlledFragmentHandler.Action.BREAK;
    }

    @Override
    public void close()
    {
        node.close();
    }
}
