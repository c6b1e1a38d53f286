package io.lockstep.gateway.fix.market;

/** The tags of the market data messages. */
final class MarketDataTags
{
    static final int CURRENCY = 15;
    static final int SYMBOL = 55;
    static final int TEXT = 58;
    static final int TRANSACT_TIME = 60;
    static final int NO_RELATED_SYM = 146;
    static final int MD_REQ_ID = 262;
    static final int SUBSCRIPTION_REQUEST_TYPE = 263;
    static final int MARKET_DEPTH = 264;
    static final int MD_UPDATE_TYPE = 265;
    static final int AGGREGATED_BOOK = 266;
    static final int NO_MD_ENTRY_TYPES = 267;
    static final int NO_MD_ENTRIES = 268;
    static final int MD_ENTRY_TYPE = 269;
    static final int MD_ENTRY_PX = 270;
    static final int MD_ENTRY_SIZE = 271;
    static final int MD_ENTRY_DATE = 272;
    static final int MD_ENTRY_TIME = 273;
    static final int MD_ENTRY_ID = 278;
    static final int MD_UPDATE_ACTION = 279;
    static final int MD_REQ_REJ_REASON = 281;
    static final int SECURITY_REQ_ID = 320;
    static final int SECURITY_RESPONSE_ID = 322;
    static final int SECURITY_LIST_REQUEST_TYPE = 559;
    static final int SECURITY_REQUEST_RESULT = 560;
    static final int ROUND_LOT = 561;
    static final int MIN_TRADE_VOL = 562;
    static final int MIN_PRICE_INCREMENT = 969;
    static final int TRADE_ID = 1003;
    static final int MAX_TRADE_VOL = 1140;
    static final int AGGRESSOR_SIDE = 2446;
    static final int START_PRICE_RANGE = 2551;
    static final int END_PRICE_RANGE = 2552;
    static final int REQ_ID = 6136;
    static final int NO_LIMIT_INDICATORS = 25003;
    static final int LIMIT_TYPE = 25004;
    static final int LIMIT_COUNT = 25005;
    static final int LIMIT_MAX = 25006;
    static final int LIMIT_RESET_INTERVAL = 25007;
    static final int LIMIT_RESET_INTERVAL_RESOLUTION = 25008;
    static final int ERROR_CODE = 25016;
    static final int MIN_QTY_INCREMENT = 25039;
    static final int MARKET_MIN_TRADE_VOL = 25040;
    static final int MARKET_MAX_TRADE_VOL = 25041;
    static final int MARKET_MIN_QTY_INCREMENT = 25042;
    static final int FIRST_BOOK_UPDATE_ID = 25043;
    static final int LAST_BOOK_UPDATE_ID = 25044;

    private MarketDataTags()
    {
    }
}
