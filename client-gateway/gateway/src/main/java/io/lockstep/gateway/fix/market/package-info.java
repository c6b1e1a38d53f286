/** FIX market data: the list of instruments, and subscriptions to books and trades. */
package io.lockstep.gateway.fix.market;
