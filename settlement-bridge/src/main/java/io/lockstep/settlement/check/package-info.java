/**
 * The command check-stores: tries every store feature that the bridge and the gateway rely on, against an operator's
 * own servers.
 */
package io.lockstep.settlement.check;
