package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.Side;

/** What the feed tells of a trade. */
record PublicTrade(long tradeId, int instrumentId, Side makerSide, long price, long quantity)
{
}
