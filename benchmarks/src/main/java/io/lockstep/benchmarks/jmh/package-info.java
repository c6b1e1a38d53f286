/** JMH benchmarks of the codecs and the core, without a cluster. docs/internals/benchmarking.md describes them. */
package io.lockstep.benchmarks.jmh;
