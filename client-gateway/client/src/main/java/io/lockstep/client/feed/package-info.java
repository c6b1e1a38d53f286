package io.lockstep.client.feed;

/**
 * Order books that are kept from the public feed. {@link io.lockstep.client.feed.BookKeeper} takes the packets from any
 * transport.
 */
