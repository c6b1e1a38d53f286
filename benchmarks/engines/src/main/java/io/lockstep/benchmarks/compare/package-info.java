/**
 * Benchmarks the core against exchange-core on the same streams. Each engine has its own process, and their runs are
 * interleaved.
 */
package io.lockstep.benchmarks.compare;
