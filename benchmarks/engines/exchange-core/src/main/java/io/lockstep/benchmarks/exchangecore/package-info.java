/** Runs exchange-core, the engine that Lockstep is benchmarked against, and generates command streams with it. */
package io.lockstep.benchmarks.exchangecore;
