/** Parses a process's Prometheus output, for the tests of that process. */
package io.lockstep.metrics.testing;
