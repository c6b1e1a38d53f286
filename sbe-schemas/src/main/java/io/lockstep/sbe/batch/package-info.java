/** Batches: many commands or many replies in one message, as plain SBE or packed. */
package io.lockstep.sbe.batch;
