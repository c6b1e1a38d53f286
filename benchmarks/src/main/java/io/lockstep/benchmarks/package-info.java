/** Benchmarks and load generators. The launcher starts their main classes by name; no production code imports them. */
package io.lockstep.benchmarks;
