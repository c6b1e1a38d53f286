/**
 * The request pipeline that HTTP and the WebSocket API share: routing, authentication, rate limits, parameter parsing,
 * and the handlers' access to the cluster. It also serves the health checks, the web pages and the API documents. The
 * subpackages hold the other routes, by subject.
 */
package io.lockstep.gateway.api;
