/** Counts the instructions of one thread, which other load on the machine does not change. */
package io.lockstep.benchmarks.count;
