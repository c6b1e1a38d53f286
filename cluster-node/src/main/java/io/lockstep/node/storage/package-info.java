/**
 * Maintains a node's data directory: takes background snapshots, purges old data, discards corrupt snapshots, and
 * rebuilds an empty node or a backup from its peers.
 */
package io.lockstep.node.storage;
