package io.lockstep.service.status;

import io.lockstep.sbe.proof.SessionKey;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The sessions whose proofs the leader checks before the log. Messages with a bad proof cannot be charged to a key,
 * because a forger could then lock it out. Checking every session would hash each command twice. The service thread
 * writes this without a lock, and allocates only when a suspect session is added or closed.
 */
public final class SuspectSessions
{
    /**
     * The bytes of messages with a bad proof that may enter the log, counted from this node's start, before any session
     * becomes suspect.
     */
    private static final long TOLERATED_BYTES = 256 * 1024;
    private static final int ENTRY_HEADERS_LENGTH = 64;

    private final AtomicLongArray droppedCounts = new AtomicLongArray(ProofFailure.values().length);
    private final Set<String> keyNames = new HashSet<>();
    /** Copied on write. */
    private volatile Long2ObjectHashMap<Suspect> bySessionId = new Long2ObjectHashMap<>();
    private long loggedBytes;

    /** @param lastCounter the highest that the log is known to have for the session. Both threads raise it. */
    public record Suspect(SessionKey key, AtomicLong lastCounter)
    {
        public void onLogged(final long counter)
        {
            lastCounter.accumulateAndGet(counter, Math::max);
        }
    }

    /** Takes a log entry that has failed its proof. */
    public void onFailure(
        final long sessionId, final String keyName, final SessionKey key, final long lastCounter, final int length)
    {
        loggedBytes += ENTRY_HEADERS_LENGTH + length;
        if (loggedBytes > TOLERATED_BYTES)
        {
            if (null == find(sessionId))
            {
                keyNames.add(keyName);
                onOpen(sessionId, keyName, key);
            }
            find(sessionId).onLogged(lastCounter);
        }
    }

    /**
     * The later sessions of a key are suspect from their start.
     *
     * @param key null for a session without proof.
     */
    public void onOpen(final long sessionId, final String keyName, final SessionKey key)
    {
        if (null != key && keyNames.contains(keyName))
        {
            final Long2ObjectHashMap<Suspect> copy = new Long2ObjectHashMap<>(bySessionId);
            copy.put(sessionId, new Suspect(key, new AtomicLong()));
            bySessionId = copy;
        }
    }

    public void onClose(final long sessionId)
    {
        if (null != find(sessionId))
        {
            final Long2ObjectHashMap<Suspect> copy = new Long2ObjectHashMap<>(bySessionId);
            copy.remove(sessionId);
            bySessionId = copy;
        }
    }

    public boolean isEmpty()
    {
        return bySessionId.isEmpty();
    }

    /** Null unless the session is suspect. */
    public Suspect find(final long sessionId)
    {
        return bySessionId.get(sessionId);
    }

    public void onDropped(final ProofFailure failure)
    {
        droppedCounts.incrementAndGet(failure.ordinal());
    }

    /** The messages that this node has kept out of the log. */
    public long droppedCount(final ProofFailure failure)
    {
        return droppedCounts.get(failure.ordinal());
    }
}
