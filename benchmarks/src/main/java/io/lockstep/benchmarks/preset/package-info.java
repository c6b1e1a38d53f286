/** Presets of {@code load}: measurements of a running exchange that use the load client's set-up and order driver. */
package io.lockstep.benchmarks.preset;
