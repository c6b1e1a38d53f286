package io.lockstep.market.file;

import java.util.List;

/** The columns that a file may have. A header's names are compared in lower case, by letters and digits alone. */
enum Column
{
    ID("id", "tradeid", "aggtradeid", "aggregatetradeid"),
    SYMBOL("symbol", "pair"),
    TIME("opentime", "timestamp", "transacttime", "tradetime", "unix", "datetime", "time", "ts", "date"),
    /** Used only if the time column has a time of day. */
    DATE("date"),
    CLOSE_TIME("closetime"),
    PRICE("price"),
    OPEN("open", "openprice"),
    HIGH("high", "highprice"),
    LOW("low", "lowprice"),
    CLOSE("close", "closeprice"),
    QUANTITY("quantity", "qty", "size", "basevolume", "volume", "vol", "amount"),
    TAKER_BUY_QUANTITY("takerbuyvolume", "takerbuybasevolume", "takerbuybaseassetvolume"),
    /** The taker's. */
    SIDE("takerside", "side"),
    IS_BUYER_MAKER("isbuyermaker", "buyerismaker", "buyermaker");

    private final List<String> names;

    Column(final String... names)
    {
        this.names = List.of(names);
    }

    /** In order of preference. */
    List<String> names()
    {
        return names;
    }
}
