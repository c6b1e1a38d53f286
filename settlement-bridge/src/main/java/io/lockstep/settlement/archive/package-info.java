/** The command that checks the event archive. */
package io.lockstep.settlement.archive;
