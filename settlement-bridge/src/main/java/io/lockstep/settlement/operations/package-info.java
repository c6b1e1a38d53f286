/** Submits the deposits and withdrawals of the topic {@code balance.operations} to the exchange, and answers each. */
package io.lockstep.settlement.operations;
