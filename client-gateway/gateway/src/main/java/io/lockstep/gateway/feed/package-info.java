/**
 * The process of the order-by-order feed. It follows the event stream, and sends the packets of
 * {@link io.lockstep.projection.feed.FeedTranslator} over Aeron UDP and WebSocket. Start reading at
 * {@link io.lockstep.gateway.feed.FeedAgent}.
 */
package io.lockstep.gateway.feed;
