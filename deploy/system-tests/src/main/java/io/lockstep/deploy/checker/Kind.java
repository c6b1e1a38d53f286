package io.lockstep.deploy.checker;

import java.util.List;

/**
 * The kinds of requests, each with the protocols that support it. A run must succeed with each kind over each of its
 * protocols.
 */
enum Kind
{
    LIMIT, LIMIT_IOC, LIMIT_FOK, LIMIT_GTD, LIMIT_MAKER, ICEBERG, MARKET, MARKET_BY_QUOTE,
    STOP, STOP_LIMIT, TRAILING_STOP,
    ORDER_WITHOUT_ID(Way.HTTP, Way.WEBSOCKET),
    OCO, OTO, OTOCO,
    CANCEL, REPLACE, AMEND, AMEND_AND_RENAME, CANCEL_LIST, CANCEL_ALL,
    CANCEL_THEN_PLACE(Way.HTTP, Way.WEBSOCKET),
    MOVE(Way.SBE),
    BATCH_PLACE(Way.HTTP),
    BATCH_CANCEL(Way.HTTP),
    DEPOSIT(Way.HTTP, Way.SBE, Way.KAFKA),
    WITHDRAWAL(Way.HTTP, Way.SBE, Way.KAFKA),
    TRANSFER(Way.HTTP, Way.SBE),
    HOLD(Way.HTTP, Way.SBE),
    SETTLE(Way.HTTP, Way.SBE),
    RELEASE(Way.HTTP, Way.SBE),
    READ_ORDER, READ_BALANCES,
    READ_OPEN_ORDERS(Way.HTTP, Way.WEBSOCKET);

    private final List<Way> ways;

    Kind()
    {
        this(Way.HTTP, Way.WEBSOCKET, Way.SBE);
    }

    Kind(final Way... ways)
    {
        this.ways = List.of(ways);
    }

    List<Way> ways()
    {
        return ways;
    }

    boolean isRead()
    {
        return READ_ORDER == this || READ_BALANCES == this || READ_OPEN_ORDERS == this;
    }
}
