package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.cmd.OrderCommand;
import io.lockstep.benchmarks.replay.StreamDigests;

/** Feeds the result and events of an executed exchange-core command into the stream's digests. Stateless. */
final class EventDigester
{
    private EventDigester()
    {
    }

    static void feed(final StreamDigests digests, final long sequence, final OrderCommand command)
    {
        digests.onResult(command.resultCode.getCode(), sequence, command.orderId, command.uid, command.price,
            command.size, command.reserveBidPrice);
        // exchange-core lists the reject event of an order's remainder first, although it happened after the trades.
        // Feed it last.
        MatcherTradeEvent rejected = null;
        for (MatcherTradeEvent event = command.matcherEvent; null != event; event = event.nextEvent)
        {
            if (MatcherEventType.REJECT == event.eventType)
            {
                rejected = event;
            }
            else
            {
                feed(digests, sequence, command, event);
            }
        }
        if (null != rejected)
        {
            feed(digests, sequence, command, rejected);
        }
    }

    private static void feed(
        final StreamDigests digests, final long sequence, final OrderCommand command, final MatcherTradeEvent event)
    {
        final boolean isTrade = MatcherEventType.TRADE == event.eventType;
        digests.onEvent(
            isTrade ? StreamDigests.TRADE :
                MatcherEventType.REDUCE == event.eventType ? StreamDigests.REDUCE : StreamDigests.REJECT,
            (event.activeOrderCompleted ? StreamDigests.TAKER_COMPLETED : 0) |
                (event.matchedOrderCompleted ? StreamDigests.MAKER_COMPLETED : 0),
            sequence, command.orderId, command.uid, isTrade ? event.matchedOrderId : 0,
            isTrade ? event.matchedOrderUid : 0, event.price, event.size, event.bidderHoldPrice);
    }
}
