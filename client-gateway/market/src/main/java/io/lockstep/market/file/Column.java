package io.lockstep.market.file;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The columns that a file may have. A header's names are compared in lower case, by letters and digits alone. */
enum Column
{
    /**
     * The names are in order of preference. CoinAPI's time_open is the time of the first trade, CoinMarketCap's
     * timestamp is the close, and Upbit's is the last trade, so those sources' other time columns are listed first.
     */
    TIME("timeperiodstart", "opentime", "timeopen", "candledatetime", "timestamp", "transacttime", "tradetime", "unix",
        "datetime", "time", "ts", "date", "unixtimestamp", "unixtime", "epoch", "createdtime", "createdat", "starttime",
        "start", "opentimestamp", "timeexchange", "snappedat", "gmttime", "utctime", "localtime", "execdate",
        "dtyyyymmdd", "mts", "t"),
    /** Used only if the time column has a time of day. */
    DATE("date", "dtyyyymmdd"),
    CLOSE_TIME("timeperiodend", "closetime", "timeclose"),
    SYMBOL("symbol", "pair", "instrumentname", "instid", "productid", "ticker"),
    ID("id", "tradeid", "aggtradeid", "aggregatetradeid", "tid", "trdmatchid"),
    PRICE("price", "px", "tradeprice", "p"),
    OPEN("open", "openprice", "priceopen", "openingprice", "o"),
    HIGH("high", "highprice", "pricehigh", "h"),
    LOW("low", "lowprice", "pricelow", "l"),
    CLOSE("close", "closeprice", "priceclose", "closingprice", "last", "c"),
    /**
     * baseqty and homenotional are listed first, because a futures file that has either counts contracts in its qty or
     * size column.
     */
    QUANTITY("baseqty", "homenotional", "quantity", "qty", "size", "basevolume", "volume", "vol", "amount",
        "basequantity", "baseamount", "baseassetvolume", "volumebase", "volumefrom", "volumetraded", "realvolume",
        "totalvolume", "candleacctradevolume", "tickvolume", "tickvol", "sz", "v", "q"),
    /** Negative if the taker sells. */
    SIGNED_QUANTITY("signedquantity"),
    /** BitMEX's turnover is in satoshis, so its foreignNotional comes first. */
    QUOTE_QUANTITY("quotequantity", "quoteqty", "quotevolume", "quoteassetvolume", "volumequote", "volquote",
        "volccyquote", "volumeto", "foreignnotional", "turnover", "candleacctradeprice", "cost"),
    TAKER_BUY_QUANTITY("takerbuyvolume", "takerbuybasevolume", "takerbuybaseassetvolume", "takerbuyquantity"),
    /** The taker's. */
    SIDE("takerside", "side"),
    MAKER_SIDE("makerside"),
    IS_BUYER_MAKER("isbuyermaker", "buyerismaker", "buyermaker");

    private final List<String> names;

    Column(final String... names)
    {
        this.names = List.of(names);
    }

    /** Returns the first column that has this normalised name, or null. */
    static Column named(final String name)
    {
        return Arrays.stream(values()).filter((column) -> column.names.contains(name)).findFirst().orElse(null);
    }

    /** In order of preference. */
    List<String> names()
    {
        return names;
    }

    /** The name in messages and in {@code --columns}. */
    String label()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
