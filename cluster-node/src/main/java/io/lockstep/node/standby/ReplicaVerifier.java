package io.lockstep.node.standby;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.node.NodeStorage;
import io.lockstep.node.integrity.Finding;
import io.lockstep.node.integrity.FrameSource;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.Scrubber;
import io.lockstep.node.integrity.SegmentRepairer;
import io.lockstep.node.integrity.StorageRepairer;

import java.io.IOException;
import java.util.List;

/**
 * Verifies a standby's copy as a node verifies its data, and repairs it from the nodes. A copy that cannot be repaired
 * is made anew.
 */
final class ReplicaVerifier implements SegmentRepairer.Owner, AutoCloseable
{
    private static final String DAMAGE_KEY = "copy";

    private final Scrubber scrubber;
    private final IntegrityStatus status;
    private volatile long logPosition;
    private volatile long eventPosition;
    private volatile String damage;
    private volatile boolean mustReopen;

    /** @throws DamagedFileException if the copy is damaged, and the nodes cannot repair it. */
    ReplicaVerifier(final NodeConfiguration member, final boolean isComplete, final IntegrityStatus status)
        throws DamagedFileException
    {
        this.status = status;
        final List<FrameSource> nodes = NodeStorage.peersOf(member);
        final Finding finding = new StorageRepairer(member.dataDir(), nodes, status).ofCopy(isComplete).repair();
        if (Finding.State.INTACT != finding.state() && (isComplete || Finding.State.EMPTY != finding.state()))
        {
            onFatalDamage(finding.description().isEmpty() ? "its files are missing" : finding.description());
            throw new DamagedFileException(damage);
        }
        if (isComplete)
        {
            status.onIntact(DAMAGE_KEY);
        }
        scrubber = new Scrubber(member.dataDir(), new SegmentRepairer(member.dataDir(), nodes, status, this), status,
            member.upkeep().scrubMegabytesPerSecond());
    }

    void start()
    {
        scrubber.start();
    }

    void onEventsCopied(final long eventEnd)
    {
        eventPosition = eventEnd;
    }

    /** @throws DamagedFileException if the scrub has found what no node can repair. */
    void onLogCopied(final long logEnd) throws IOException
    {
        logPosition = logEnd;
        if (null != damage)
        {
            throw new DamagedFileException(damage);
        }
        if (mustReopen)
        {
            throw new IOException("its newest snapshot is damaged, so the older one takes over");
        }
    }

    @Override
    public long committedPosition()
    {
        return logPosition;
    }

    @Override
    public long appendedPosition()
    {
        return logPosition;
    }

    @Override
    public long eventPosition()
    {
        return eventPosition;
    }

    @Override
    public void requestSnapshot()
    {
        // Nothing to do: the copy receives each snapshot that the nodes take.
    }

    @Override
    public void invalidateSnapshot(final long snapshotPosition, final boolean isNewest)
    {
        // Only the newest snapshot matters, because an older one is purged with the next snapshot.
        mustReopen |= isNewest;
    }

    @Override
    public void onOnlySnapshotDamaged(final String description)
    {
        onFatalDamage(description);
    }

    @Override
    public void onLostEvents(final String description)
    {
        // Nothing to do: a new copy would lack these events too. The nodes stop, and tell the operator how to recover.
    }

    @Override
    public void onFatalDamage(final String description)
    {
        damage = description;
        status.onDamage(DAMAGE_KEY, "the copy: " + description);
    }

    @Override
    public void close()
    {
        scrubber.close();
    }
}
