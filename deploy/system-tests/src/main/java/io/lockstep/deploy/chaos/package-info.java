/** Chaos runs: inject faults into a temporary exchange, and check for lost or duplicated data. */
package io.lockstep.deploy.chaos;
