package io.lockstep.gateway.fix;

/** Why a message breaks the session rules: SessionRejectReason(373), and its counterparts in Binance's profile. */
public enum SessionRejectReason
{
    INVALID_TAG_NUMBER(0, 0, -1169),
    UNDEFINED_TAG(0, 2, -1170),
    REQUIRED_TAG_MISSING(1, 1, -1102),
    TAG_NOT_DEFINED_FOR_MESSAGE(2, 2, -1170),
    TAG_WITHOUT_VALUE(4, 5, -1105),
    VALUE_IS_INCORRECT(5, 5, -1130),
    INCORRECT_DATA_FORMAT(6, 6, -1100),
    COMP_ID_PROBLEM(9, 5, -1178),
    SENDING_TIME_ACCURACY_PROBLEM(10, 10, -1021),
    INVALID_MSG_TYPE(11, 5, -1020),
    TAG_APPEARS_MORE_THAN_ONCE(13, 13, -1171),
    TAG_OUT_OF_ORDER(14, 14, -1172),
    GROUP_FIELDS_OUT_OF_ORDER(15, 15, -1173),
    INCORRECT_GROUP_COUNT(16, 16, -1188);

    private final int value;
    private final int binanceValue;
    private final int errorCode;

    SessionRejectReason(final int value, final int binanceValue, final int errorCode)
    {
        this.value = value;
        this.binanceValue = binanceValue;
        this.errorCode = errorCode;
    }

    /** Binance's dictionary lacks some of the standard's values. */
    int value(final FixProfile profile)
    {
        return FixProfile.BINANCE == profile ? binanceValue : value;
    }

    /** Binance's ErrorCode(25016). */
    int errorCode()
    {
        return errorCode;
    }
}
