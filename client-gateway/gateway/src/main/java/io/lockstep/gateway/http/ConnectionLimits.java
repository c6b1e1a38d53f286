package io.lockstep.gateway.http;

/**
 * Limits on the HTTP server's connections, WebSockets included.
 *
 * @param perAddress open connections per IP address; 0 for no limit.
 */
public record ConnectionLimits(int total, int perAddress, int maxBodyBytes)
{
}
