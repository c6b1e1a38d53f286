package io.lockstep.gateway.websocket;

/**
 * The resource limits for WebSocket clients.
 *
 * @param maxConnections open connections of all clients together.
 * @param maxStreams subscriptions per connection.
 * @param maxMessagesPerSecond control messages and pings per stream connection.
 * @param maxMessageBytes the size of one client message.
 * @param maxPendingBytes unsent bytes at which a slow consumer is disconnected.
 */
public record WebSocketLimits(
    int maxConnections, int maxStreams, int maxMessagesPerSecond, int maxMessageBytes, int maxPendingBytes)
{
}
