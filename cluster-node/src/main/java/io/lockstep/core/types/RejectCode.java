package io.lockstep.core.types;

/**
 * Why a command was rejected. The order of the checks is in docs/api/rejects.md. The codes match the SBE schema.
 */
public enum RejectCode
{
    NONE(0),
    UNKNOWN_MESSAGE(1),
    MALFORMED_MESSAGE(2),
    UNAUTHORISED(3),
    NOT_INITIALISED(4),
    BUSY(5),
    STALE_REQUEST(6),
    UNKNOWN_INSTRUMENT(20),
    INSTRUMENT_NOT_TRADING(21),
    UNKNOWN_ACCOUNT(22),
    ACCOUNT_NOT_ACTIVE(23),
    UNKNOWN_ASSET(24),
    INVALID_REQUEST_ID(25),
    INVALID_ENUM_VALUE(26),
    INVALID_PRICE(30),
    PRICE_NOT_ON_TICK(31),
    PRICE_OUTSIDE_BAND(32),
    INVALID_QUANTITY(33),
    QUANTITY_NOT_ON_LOT(34),
    BELOW_MIN_NOTIONAL(35),
    ABOVE_MAX_NOTIONAL(36),
    TOO_MANY_OPEN_ORDERS(37),
    TOO_MANY_ORDERS_IN_10_SECONDS(38),
    TOO_MANY_ORDERS_IN_A_DAY(39),
    INVALID_COMBINATION(40),
    INVALID_AMOUNT(41),
    INVALID_EXPIRY(42),
    TOO_MANY_ALGO_ORDERS(43),
    TOO_MANY_ICEBERG_ORDERS(44),
    TOO_MANY_ORDER_LISTS(45),
    TOO_MANY_ORDERS_ON_EXCHANGE(46),
    TOO_MANY_ALGO_ORDERS_ON_EXCHANGE(47),
    TOO_MANY_ICEBERG_ORDERS_ON_EXCHANGE(48),
    TOO_MANY_ORDER_LISTS_ON_EXCHANGE(49),
    INSUFFICIENT_BALANCE(50),
    DUPLICATE_CLIENT_ORDER_ID(51),
    WOULD_TAKE_LIQUIDITY(52),
    NO_LIQUIDITY(53),
    STOP_WOULD_TRIGGER(54),
    AMOUNT_OVERFLOW(55),
    UNKNOWN_ORDER(60),
    ORDER_ALREADY_CLOSED(61),
    AMEND_NOT_SMALLER(62),
    TOO_MANY_AMENDMENTS(63),
    DUPLICATE_TRANSFER_ID(70),
    UNKNOWN_TRANSFER(71),
    WRONG_TRANSFER_STATE(72),
    HOLD_UNCONFIRMED(73),
    ALREADY_EXISTS(80),
    INVALID_REFERENCE_DATA(81),
    UNKNOWN_API_KEY(86),
    API_KEY_CHANGED(87),
    UNKNOWN_LISTEN_KEY(88),
    EXCHANGE_CLOSED(90),
    APPROVAL_REQUIRED(91),
    UNKNOWN_APPROVAL(92),
    SAME_PERSON(93),
    APPROVAL_DECLINED(94),
    TOO_MANY_QUOTE_LEVELS(104),
    DUPLICATE_QUOTE_LEVEL(105),
    CROSSED_QUOTES(106),
    FILLED_QUANTITY_CHANGED(107),
    MAKER_PROTECTION_TRIPPED(108);

    private static final RejectCode[] BY_CODE = new RejectCode[128];

    static
    {
        for (final RejectCode value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    RejectCode(final int code)
    {
        this.code = code;
    }

    public int code()
    {
        return code;
    }

    /** The feature level from which all nodes know the code; 0 for the codes up to level 5. */
    public int featureLevel()
    {
        final boolean isOfOrderLimits = TOO_MANY_AMENDMENTS == this ||
            (code >= TOO_MANY_ALGO_ORDERS.code && code <= TOO_MANY_ORDER_LISTS_ON_EXCHANGE.code);
        if (code > INVALID_REFERENCE_DATA.code)
        {
            return 7;
        }
        return isOfOrderLimits ? 6 : 0;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static RejectCode of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
