package io.lockstep.node.tuning;

/** The durability profile: whether data is fsynced before it is acknowledged. */
public enum Profile
{
    /** Data is fsynced before it is acknowledged, so it survives a power loss on all nodes. */
    DURABLE(1),
    /** Data stays in the page cache. It survives process crashes, but not the crash of a majority of machines. */
    FAST(0);

    private final int fileSyncLevel;

    Profile(final int fileSyncLevel)
    {
        this.fileSyncLevel = fileSyncLevel;
    }

    /** Aeron's sync level for the archive, its catalog and the consensus module's files. */
    public int fileSyncLevel()
    {
        return fileSyncLevel;
    }
}
