/**
 * Writes the exchange's state to a snapshot, and loads it again.
 */
package io.lockstep.service.snapshot;
