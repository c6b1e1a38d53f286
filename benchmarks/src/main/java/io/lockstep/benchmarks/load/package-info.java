/**
 * An open-loop load generator. Orders follow a fixed schedule, and latency counts from the scheduled time, which avoids
 * coordinated omission.
 */
package io.lockstep.benchmarks.load;
