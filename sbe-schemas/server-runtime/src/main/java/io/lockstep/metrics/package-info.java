/**
 * Prometheus metrics without a client library. {@link io.lockstep.metrics.MetricList} declares them, and
 * {@link io.lockstep.metrics.Scrape} writes their values.
 */
package io.lockstep.metrics;
