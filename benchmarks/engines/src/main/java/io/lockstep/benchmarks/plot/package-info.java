/** Line charts as SVG images. */
package io.lockstep.benchmarks.plot;
