/** The tables of the limits and guards on an account's orders. The handlers of the core decide what follows. */
package io.lockstep.core.limit;
