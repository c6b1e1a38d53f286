/** The public market data routes: exchange information, depth, trades, candles and tickers. */
package io.lockstep.gateway.api.market;
