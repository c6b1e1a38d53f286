/** Writes the benchmarks' plots as SVG. */
package io.lockstep.benchmarks.plot;
