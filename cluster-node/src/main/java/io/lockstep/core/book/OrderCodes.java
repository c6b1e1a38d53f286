package io.lockstep.core.book;

import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

/** The bits of the word in an {@link Order}'s record that has its book side, its enums and its flags. */
final class OrderCodes
{
    /** The low bits are the order's side number in {@link Books}: the instrument id, then this flag. */
    static final int SELL = 1;
    static final int BOOK_SIDE_MASK = (1 << 14) - 1;
    static final int TYPE_SHIFT = 14;
    static final int TIME_IN_FORCE_SHIFT = 18;
    static final int SELF_TRADE_PREVENTION_SHIFT = 21;
    static final int BY_QUOTE = 1 << 24;
    static final int HAS_STOP = 1 << 25;
    static final int WAITING = 1 << 26;
    static final int LISTED = 1 << 27;
    static final int CLOSED = 1 << 28;
    static final int EXTENDED = 1 << 29;
    static final int IN_LIST = 1 << 30;
    /** The order waits for the working order of its list to fill. WAITING is set as well. */
    static final int PENDING = 1 << 31;

    static final int BUY_CODE = Side.BUY.code();
    static final int SELL_CODE = Side.SELL.code();
    static final int LIMIT_MAKER = OrderType.LIMIT_MAKER.code() << TYPE_SHIFT;
    static final int GTC = TimeInForce.GTC.code() << TIME_IN_FORCE_SHIFT;
    static final int GTD = TimeInForce.GTD.code() << TIME_IN_FORCE_SHIFT;

    private OrderCodes()
    {
    }
}
