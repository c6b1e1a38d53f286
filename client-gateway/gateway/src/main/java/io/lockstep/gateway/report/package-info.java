/** The journal of each account's execution reports, and their replay for SBE and FIX. */
package io.lockstep.gateway.report;
