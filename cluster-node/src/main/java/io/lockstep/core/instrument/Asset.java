package io.lockstep.core.instrument;

import io.lockstep.core.types.Code16;

/**
 * A coin, currency or other unit that balances are held in.
 *
 * @param assetId from 1.
 * @param scale decimals of the minor unit, 0 to 18.
 * @param code unique among assets.
 */
public record Asset(int assetId, int scale, Code16 code)
{
}
