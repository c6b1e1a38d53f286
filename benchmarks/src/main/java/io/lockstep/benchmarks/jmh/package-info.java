/** JMH benchmarks of the codecs and the core, without a cluster. This module's README.md explains how to run them. */
package io.lockstep.benchmarks.jmh;
