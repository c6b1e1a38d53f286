/**
 * The exchange's client library. {@link io.lockstep.client.ExchangeClient} sends commands and receives their responses.
 * {@link io.lockstep.client.EventTail} reads the recorded event stream, verified and without gaps. {@link
 * io.lockstep.client.FeedReader} keeps the order books from the public feed. They need only the SBE codecs and Aeron,
 * are single-threaded, and are driven by their owner's calls to {@code poll()}.
 * <p>
 * Responses are best effort and may be lost; the event stream is the source of truth. A command without a response has
 * an unknown outcome and has not necessarily failed. Resending it with the same ids is safe, because the exchange
 * applies it at most once.
 */
package io.lockstep.client;
