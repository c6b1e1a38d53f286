/**
 * Proof of liabilities: the exchange's total debt to its customers, with a Merkle proof by which each customer can
 * verify that their balance is included.
 */
package io.lockstep.settlement.liabilities;
