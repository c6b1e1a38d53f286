package io.lockstep.projection;

/**
 * An asset.
 *
 * @param assetId starts at 1.
 * @param code the ticker symbol, such as BTC.
 * @param scale the decimal places of the asset's minor unit.
 */
public record Asset(int assetId, String code, int scale)
{
}
