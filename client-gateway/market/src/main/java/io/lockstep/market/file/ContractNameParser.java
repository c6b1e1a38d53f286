package io.lockstep.market.file;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises Binance's COIN-M futures, whose quantities count contracts of a fixed number of dollars. */
final class ContractNameParser
{
    /** Delivery is in the last days of a quarter, which tells it from most dates and from a month such as 202503. */
    static final String DELIVERY = "\\d\\d(?:03|06|09|12)(?:2[4-9]|3[01])";

    private static final Pattern NAME =
        Pattern.compile("(?i)(?<![A-Z0-9])([A-Z0-9]+)USD_(?:PERP|" + DELIVERY + ")(?![A-Z0-9])");
    private static final BigDecimal BTC_CONTRACT_USD = BigDecimal.valueOf(100);

    private ContractNameParser()
    {
    }

    /** Returns null unless the file's name or its symbol column has a name such as ADAUSD_PERP or ADAUSD_250328. */
    static BigDecimal contractUsd(final TextSource source, final FileSymbol symbol)
    {
        for (final String name : symbol.cell().contains("_") ? List.of(symbol.cell()) : source.names())
        {
            final Matcher matcher = NAME.matcher(name);
            if (matcher.find())
            {
                return "BTC".equalsIgnoreCase(matcher.group(1)) ? BTC_CONTRACT_USD : BigDecimal.TEN;
            }
        }
        return null;
    }
}
