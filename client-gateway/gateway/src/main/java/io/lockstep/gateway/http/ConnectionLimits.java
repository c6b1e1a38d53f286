package io.lockstep.gateway.http;

/**
 * Limits on the connections of the HTTP server, WebSockets included.
 *
 * @param total        open at once.
 * @param perAddress   open at once from one address; 0 for any.
 * @param maxBodyBytes of a request.
 */
public record ConnectionLimits(int total, int perAddress, int maxBodyBytes)
{
}
