/**
 * The progress and the counters that the service thread publishes to other threads.
 */
package io.lockstep.service.status;
