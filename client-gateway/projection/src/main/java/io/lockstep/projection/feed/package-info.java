/** Translates the event stream into the public order-by-order feed of {@code feed-protocol.xml}. */
package io.lockstep.projection.feed;
