/** The tables of the exchange's and the accounts' limits. The handlers of the core decide what follows. */
package io.lockstep.core.limit;
