/** A small blocking API for traders, with symbols and decimals. Begin at {@link TradingClient}. */
package io.lockstep.client.trading;
