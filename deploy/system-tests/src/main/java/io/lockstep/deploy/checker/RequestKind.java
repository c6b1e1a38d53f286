package io.lockstep.deploy.checker;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The kinds of requests, each with the protocols that support it. A run must succeed with each kind over each of its
 * protocols.
 */
enum RequestKind
{
    LIMIT, LIMIT_IOC, LIMIT_FOK, LIMIT_GTD, LIMIT_MAKER, ICEBERG, MARKET, MARKET_BY_QUOTE,
    STOP, STOP_LIMIT, TRAILING_STOP,
    ORDER_WITHOUT_ID(Protocol.HTTP, Protocol.WEBSOCKET),
    OCO, OTO, OTOCO,
    CANCEL, REPLACE, AMEND, AMEND_AND_RENAME, CANCEL_LIST, CANCEL_ALL,
    CANCEL_THEN_PLACE(Protocol.HTTP, Protocol.WEBSOCKET),
    MOVE(Protocol.SBE),
    QUOTES(Protocol.SBE),
    BATCH_PLACE(Protocol.HTTP),
    BATCH_CANCEL(Protocol.HTTP),
    DEPOSIT(Protocol.HTTP, Protocol.SBE, Protocol.KAFKA),
    WITHDRAWAL(Protocol.HTTP, Protocol.SBE, Protocol.KAFKA),
    TRANSFER(Protocol.HTTP, Protocol.SBE),
    HOLD(Protocol.HTTP, Protocol.SBE),
    SETTLE(Protocol.HTTP, Protocol.SBE),
    RELEASE(Protocol.HTTP, Protocol.SBE),
    READ_ORDER, READ_BALANCES,
    READ_OPEN_ORDERS(Protocol.HTTP, Protocol.WEBSOCKET);

    /** The orders that the FIX clients place. They also cancel. */
    static final Set<RequestKind> FIX_ORDERS = EnumSet.of(LIMIT, LIMIT_IOC, LIMIT_FOK, LIMIT_MAKER, ICEBERG, MARKET);

    private final List<Protocol> protocols;

    RequestKind()
    {
        this(Protocol.HTTP, Protocol.WEBSOCKET, Protocol.SBE);
    }

    RequestKind(final Protocol... protocols)
    {
        this.protocols = List.of(protocols);
    }

    List<Protocol> protocols()
    {
        return CANCEL == this || FIX_ORDERS.contains(this) ?
            Stream.concat(protocols.stream(), Stream.of(Protocol.FIX)).toList() : protocols;
    }

    boolean isRead()
    {
        return READ_ORDER == this || READ_BALANCES == this || READ_OPEN_ORDERS == this;
    }
}
