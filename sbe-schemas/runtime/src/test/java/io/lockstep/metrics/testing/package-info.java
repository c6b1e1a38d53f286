/** Reads what a process tells Prometheus, in the tests of that process. */
package io.lockstep.metrics.testing;
