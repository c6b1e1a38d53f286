/**
 * {@code bench settlement}: measures the bridge's sinks, and the cost of a trade in each store, on generated events.
 */
package io.lockstep.benchmarks.settlement;
