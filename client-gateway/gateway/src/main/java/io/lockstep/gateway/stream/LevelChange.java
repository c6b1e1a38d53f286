package io.lockstep.gateway.stream;

import io.lockstep.sbe.common.Side;

import java.math.BigInteger;

/** The displayed quantity at one price, before and after a change. All numbers are mantissas; zero means no level. */
public record LevelChange(Side side, long price, BigInteger before, BigInteger after)
{
}
