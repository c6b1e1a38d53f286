package io.lockstep.market.file;

import java.math.BigDecimal;
import java.time.ZoneId;

/**
 * The user's answers where a file is silent or ambiguous. Each may be null.
 *
 * @param symbol overrides the file's name and its symbol column.
 * @param select the only value of the symbol column whose rows are read.
 * @param columns all columns in order, as in {@code time,-,price,quantity}, or some by name, as in {@code time=Day}.
 * @param decimalMark a point or a comma.
 * @param dateOrder of dates such as 01/02/2025.
 * @param timeZone of dates without an offset.
 * @param interval the length of a candle.
 * @param hasStartTimes whether the times are the candles' starts, even if they look like ends.
 * @param volumeAsset in which the quantity column counts.
 * @param contractSize by which the quantity column is multiplied.
 * @param priceDecimals to which prices are rounded.
 * @param quantityDecimals to which quantities are rounded.
 * @param isSkippingBadRows whether an invalid row is counted and left out, instead of rejecting its file.
 */
public record ReadOptions(
    String symbol,
    String select,
    String columns,
    Character decimalMark,
    DateOrder dateOrder,
    ZoneId timeZone,
    Interval interval,
    boolean hasStartTimes,
    VolumeAsset volumeAsset,
    BigDecimal contractSize,
    Integer priceDecimals,
    Integer quantityDecimals,
    boolean isSkippingBadRows)
{
    public static final ReadOptions NONE =
        new ReadOptions(null, null, null, null, null, null, null, false, null, null, null, null, false);

    /** Whether the day or the month comes first. */
    public enum DateOrder
    {
        DMY, MDY
    }

    /** Which of a market's two assets a volume counts. */
    public enum VolumeAsset
    {
        BASE, QUOTE
    }
}
