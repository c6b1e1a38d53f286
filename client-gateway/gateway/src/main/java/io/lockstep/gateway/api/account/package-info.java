/** The routes for an account's balances, trades, fees, wallet history and listen keys. */
package io.lockstep.gateway.api.account;
