package io.lockstep.service.session;

import io.aeron.Aeron;
import io.aeron.cluster.service.ClientSession;
import io.lockstep.aeronpatch.ReplyBacklog;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.Packing;

/**
 * A client session with its principal.
 */
public final class ConnectedSession
{
    private final ClientSession clientSession;
    private final SuspensionTracker suspensions = new SuspensionTracker();
    private Principal principal;
    /** Null until the session is first back pressured. */
    private ReplyBacklog backlog;
    /** Null until the session sends a batch. */
    private Packing packing;
    private BatchWriter replies;
    private long[] logonPositions = {};
    private boolean wasProofOffered;
    private boolean hasSentToThisLeader;

    public ConnectedSession(final ClientSession clientSession, final Principal principal)
    {
        this.clientSession = clientSession;
        this.principal = principal;
        this.wasProofOffered = principal.wasOfferedProof();
    }

    /** The cluster's id of the session, which is the same on every node. */
    public long id()
    {
        return null == clientSession ? 0 : clientSession.id();
    }

    public ClientSession clientSession()
    {
        return clientSession;
    }

    public Principal principal()
    {
        return principal;
    }

    public SuspensionTracker suspensions()
    {
        return suspensions;
    }

    void isGranted(final boolean isGranted)
    {
        principal = principal.granted(isGranted);
    }

    /** Whether each of its messages must carry a proof of sender. */
    public boolean hasProof()
    {
        return null != principal.sessionKey();
    }

    /** Returns true unless the proof was offered before, at logon or by this node. This differs between nodes. */
    public boolean markProofOffered()
    {
        final boolean isFirst = !wasProofOffered;
        wasProofOffered = true;
        return isFirst;
    }

    /** Returns true the first time. Only a leader calls it, so this differs between nodes. */
    public boolean markFirstMessage()
    {
        final boolean isFirst = !hasSentToThisLeader;
        hasSentToThisLeader = true;
        return isFirst;
    }

    /**
     * The packing of the session's last batch; null if it has sent none. A snapshot forgets this, so replicated state
     * must not depend on it.
     */
    public Packing packing()
    {
        return packing;
    }

    public void packing(final Packing packing)
    {
        this.packing = packing;
    }

    /**
     * Pairs of an account id and its accountSeq at logon. A snapshot forgets them, so replicated state must not depend
     * on them.
     */
    public long[] logonPositions()
    {
        return logonPositions;
    }

    public void logonPositions(final long[] positions)
    {
        logonPositions = positions;
    }

    /** The replies of the current log entry that have gathered for this session; null if there are none. */
    public BatchWriter replies()
    {
        return replies;
    }

    public void replies(final BatchWriter replies)
    {
        this.replies = replies;
    }

    /**
     * Whether the session has a backlog of replies. This differs between nodes, so replicated state must not depend on
     * it.
     */
    public boolean isBehind()
    {
        return null != backlog && !backlog.isEmpty();
    }

    public ReplyBacklog backlog()
    {
        if (null == backlog)
        {
            backlog = new ReplyBacklog(clientSession);
        }
        return backlog;
    }

    public void closeBacklog(final Aeron aeron)
    {
        if (null != backlog)
        {
            backlog.close(aeron);
            backlog = null;
        }
    }
}
