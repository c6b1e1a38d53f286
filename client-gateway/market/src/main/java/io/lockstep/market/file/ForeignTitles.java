package io.lockstep.market.file;

import java.util.HashMap;
import java.util.Map;

/** The titles of candles in the languages in which Stooq, Investing.com and Asian sources also publish them. */
final class ForeignTitles
{
    private static final Map<String, String> ENGLISH = new HashMap<>();

    static
    {
        add("date", "data fecha datum дата 日期 날짜 일자");
        add("timestamp", "时间戳");
        add("time", "时间");
        add("open", "otwarcie apertura abertura eröffn. откр. 开盘 开盘价 시가");
        add("high", "najwyzszy máximo máxima hoch макс. 最高 最高价 고가");
        add("low", "najnizszy mínimo mínima tief мин. 最低 最低价 저가");
        add("close", "zamkniecie cierre fechamento último zuletzt цена 收盘 收盘价 종가");
        add("volume", "wolumen объём объем 成交量 交易量 거래량");
        add("quotevolume", "成交额");
    }

    private ForeignTitles()
    {
    }

    private static void add(final String english, final String titles)
    {
        for (final String title : titles.split(" "))
        {
            ENGLISH.put(title, english);
        }
    }

    /** @param title in lower case. It is returned if it is not known. */
    static String translate(final String title)
    {
        return ENGLISH.getOrDefault(title, title);
    }
}
