/** {@code bench cluster}: compares three exchange nodes with an Aeron Cluster that only echoes. */
package io.lockstep.benchmarks.cluster;
