package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.DateOrder;

import java.time.ZoneId;
import java.util.List;

/**
 * Everything that decides how the rows of one text are read.
 *
 * @param headerLine the first line of the header, or of the data if there is no header. Titles stand before it.
 * @param dataLine the line of the first row of data.
 * @param dateOrder null if no date needs one.
 * @param zone of the times of day that have no offset; null if neither the user nor the header names one.
 * @param firstQuotePerUnit {@link VolumeConverter#quotePerUnit} of the first row whose volumes decide it, or 0.
 * @param advice for the report, where the reading is in doubt.
 */
record FileFormat(
    TextSource source,
    char separator,
    long headerLine,
    long dataLine,
    ColumnLayout layout,
    char decimalMark,
    DateOrder dateOrder,
    ZoneId zone,
    FileSymbol symbol,
    KnownSource knownSource,
    VolumeConverter volume,
    double firstQuotePerUnit,
    List<String> advice)
{
}
