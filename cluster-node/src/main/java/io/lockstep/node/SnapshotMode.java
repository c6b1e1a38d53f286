package io.lockstep.node;

/** Selects how scheduled snapshots are taken. */
public enum SnapshotMode
{
    /** Each node takes them in a child process, while trading continues. */
    BACKGROUND,
    /** All nodes take them at the same log position, and trading pauses. */
    PAUSE
}
