/**
 * The node process: it starts the media driver, archive, consensus module and service container in one JVM, and serves
 * status and metrics.
 */
package io.lockstep.node;
