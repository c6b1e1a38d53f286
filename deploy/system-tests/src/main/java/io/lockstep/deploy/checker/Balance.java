package io.lockstep.deploy.checker;

/** An account's balance in one asset. */
record Balance(int assetId, long available, long held)
{
}
