/** Bounded histories of trades, closed orders and money movements, and the queries that page through them. */
package io.lockstep.gateway.model.history;
