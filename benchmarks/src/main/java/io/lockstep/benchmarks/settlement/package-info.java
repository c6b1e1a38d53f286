/**
 * The settlement bridge's sinks, and the cost of a trade in each store, on events that are made here.
 */
package io.lockstep.benchmarks.settlement;
