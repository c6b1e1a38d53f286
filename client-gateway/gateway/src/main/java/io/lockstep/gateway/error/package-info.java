/** The API's errors: their HTTP statuses, Binance's codes and messages, and the mapping of the cluster's rejects. */
package io.lockstep.gateway.error;
