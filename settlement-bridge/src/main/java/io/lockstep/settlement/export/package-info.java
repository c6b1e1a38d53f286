/** Daily exports for auditors and regulators, derived from the recorded events: trades, order records and changes. */
package io.lockstep.settlement.export;
