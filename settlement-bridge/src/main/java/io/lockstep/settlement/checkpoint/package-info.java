/** Checkpoints of the offline tools, with which a run continues where an earlier one has ended. */
package io.lockstep.settlement.checkpoint;
