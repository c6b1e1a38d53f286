/** Runs the event consumers of earlier releases over the events of today. */
package io.lockstep.settlement.released;
