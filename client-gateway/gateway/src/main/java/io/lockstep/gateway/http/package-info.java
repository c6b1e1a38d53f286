/**
 * The Netty HTTP server: connections, their limits, pipelining and protocol upgrades. It knows no route, and hands each
 * request to a dispatcher.
 */
package io.lockstep.gateway.http;
