/**
 * The gateway process: it serves Binance's spot API over HTTP and WebSocket, and talks SBE to the cluster. This package
 * holds start-up, configuration and metrics. It wires the subpackages together, and none of them depends on it.
 */
package io.lockstep.gateway;
