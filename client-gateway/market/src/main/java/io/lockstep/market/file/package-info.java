/**
 * Reads a user's files of trades and candles: Binance's public data, and CSV with named columns, as programs and
 * spreadsheets save them. It knows nothing of an exchange.
 * <p>
 * {@link io.lockstep.market.file.FileScanner} validates all files in one pass, and returns a
 * {@link io.lockstep.market.file.SymbolHistory} for each symbol, which streams the rows again.
 */
package io.lockstep.market.file;
