/** The WebSocket endpoints: stream subscriptions, and the WebSocket API, whose requests the HTTP routes serve. */
package io.lockstep.gateway.websocket;
