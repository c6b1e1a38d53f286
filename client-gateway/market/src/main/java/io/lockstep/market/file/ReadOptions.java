package io.lockstep.market.file;

/**
 * The user's answers where a file is silent or ambiguous. Each may be null.
 *
 * @param symbol overrides the file's name and its symbol column.
 * @param decimalMark a point or a comma.
 * @param dateOrder of dates such as 01/02/2025.
 * @param priceDecimals to which prices are rounded.
 * @param quantityDecimals to which quantities are rounded.
 */
public record ReadOptions(
    String symbol, Character decimalMark, DateOrder dateOrder, Integer priceDecimals, Integer quantityDecimals)
{
    public static final ReadOptions NONE = new ReadOptions(null, null, null, null, null);

    /** Whether the day or the month comes first. */
    public enum DateOrder
    {
        DMY, MDY
    }
}
