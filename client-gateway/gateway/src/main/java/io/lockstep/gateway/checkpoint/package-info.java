/** Saves the read model, starts it from a file or a node's snapshot, and backfills its history. */
package io.lockstep.gateway.checkpoint;
