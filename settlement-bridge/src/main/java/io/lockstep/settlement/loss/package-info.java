package io.lockstep.settlement.loss;

/**
 * After a restore: records what the surviving sources know beyond the restored history, and applies the
 * corrections that follow from it. Start at {@link io.lockstep.settlement.loss.LossTool}.
 */
