package io.lockstep.settlement.cql;

/** Tells when a store node may have lost acknowledged writes. No method waits for a node. Thread-safe. */
interface NodeWatcher
{
    /**
     * The nodes at one moment.
     *
     * @param name a fingerprint of the live nodes, which any restart changes.
     * @param changeCount how often a node has left, returned or restarted since the watch began.
     * @param unchangedUntilNs the {@link System#nanoTime()} up to which all these nodes are known to have run.
     */
    record Nodes(String name, long changeCount, long unchangedUntilNs)
    {
    }

    /** Returns what is known so far. */
    Nodes current();

    /**
     * Probes the nodes again, and returns {@link #current()}.
     *
     * @throws IllegalStateException when the store's only node has restarted, or no node is up. The store may then have
     *     lost its schema, or have new addresses.
     */
    Nodes poll();
}
