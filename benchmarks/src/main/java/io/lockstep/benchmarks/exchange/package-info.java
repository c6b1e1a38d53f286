/** Compares whole exchanges of two checkouts, each started by its own launcher. */
package io.lockstep.benchmarks.exchange;
