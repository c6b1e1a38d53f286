/** The soak test's report: plots the dashboards from Prometheus, and detects resource growth. */
package io.lockstep.benchmarks.soak;
