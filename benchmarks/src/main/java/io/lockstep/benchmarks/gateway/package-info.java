/** {@code bench gateway} and {@code bench isolation}: the gateway's overhead, and its latency under hostile load. */
package io.lockstep.benchmarks.gateway;
