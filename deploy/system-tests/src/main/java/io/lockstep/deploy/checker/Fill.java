package io.lockstep.deploy.checker;

/** One side of a trade. */
record Fill(long tradeId, long price, long quantity, long fee)
{
}
