/**
 * Assembles the reports of order changes. SBE, FIX and the user data stream share these reports, and only encode them.
 */
package io.lockstep.gateway.model.report;
