/** Assembles the reports of order changes, which SBE, FIX and the user data stream only encode. */
package io.lockstep.gateway.model.report;
