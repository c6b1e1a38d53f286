/** Incremental backups: the event segments that they share, and the stores that hold them. */
package io.lockstep.node.backup;
