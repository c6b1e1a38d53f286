/**
 * What a process tells Prometheus. {@link io.lockstep.metrics.MetricList} declares metrics with their meaning,
 * {@link io.lockstep.metrics.Scrape} writes their values.
 */
package io.lockstep.metrics;
