package io.lockstep.benchmarks.replay;

import java.util.Map;

/**
 * Records Lockstep's outcome of a stream in the form of its expected results: events, digests and counts. Calls must be
 * in the order of execution.
 */
final class StreamRecorder
{
    private final CommandStream stream;
    private final ExpectedEvents expectedEvents;
    private final StreamDigests digests;
    private int command;
    private long tradedLots;
    private long tradedSum;
    private long selfTradeCount;
    private long takerCommandCount;
    private long maxTradesPerCommand;
    private long tradesOfCommand;
    private long reduceCount;
    private long reducedLots;
    private long rejectCount;
    private long rejectedLots;

    /** {@code expectedEvents} is compared as events arrive; it may be null. */
    StreamRecorder(final CommandStream stream, final ExpectedEvents expectedEvents, final StreamDigests digests)
    {
        this.stream = stream;
        this.expectedEvents = expectedEvents;
        this.digests = digests;
    }

    void begin(final int command)
    {
        this.command = command;
        tradesOfCommand = 0;
    }

    void trade(
        final StreamOrder taker,
        final StreamOrder maker,
        final long price,
        final long lots,
        final boolean isTakerCompleted,
        final boolean isMakerCompleted)
    {
        event(StreamDigests.TRADE, (isTakerCompleted ? StreamDigests.TAKER_COMPLETED : 0) |
            (isMakerCompleted ? StreamDigests.MAKER_COMPLETED : 0),
            maker.theirOrderId, maker.uid, price, lots, (taker.isBid ? taker : maker).reserveBidPrice);
        tradedLots += lots;
        tradedSum += lots * price;
        selfTradeCount += taker.uid == maker.uid ? 1 : 0;
        takerCommandCount += 0 == tradesOfCommand ? 1 : 0;
        maxTradesPerCommand = Math.max(maxTradesPerCommand, ++tradesOfCommand);
    }

    void reduce(final StreamOrder order, final long price, final long lots, final boolean isCompleted)
    {
        event(StreamDigests.REDUCE, isCompleted ? StreamDigests.TAKER_COMPLETED : 0, 0, 0, price, lots,
            order.reserveBidPrice);
        reduceCount++;
        reducedLots += lots;
    }

    void reject(final long lots)
    {
        event(StreamDigests.REJECT, StreamDigests.TAKER_COMPLETED, 0, 0, stream.price(command), lots,
            stream.reserveBidPrice(command));
        rejectCount++;
        rejectedLots += lots;
    }

    private void event(
        final int kind,
        final int flags,
        final long makerOrderId,
        final long makerUid,
        final long price,
        final long lots,
        final long bidderHoldPrice)
    {
        digests.onEvent(kind, flags, stream.seq(command), stream.orderId(command), stream.uid(command),
            makerOrderId, makerUid, price, lots, bidderHoldPrice);
        if (null != expectedEvents)
        {
            expectedEvents.onEvent(kind, flags, stream.seq(command), stream.orderId(command), stream.uid(command),
                makerOrderId, makerUid, price, lots, bidderHoldPrice);
        }
    }

    /** Records a command's result code. A failed command has no other event. */
    void end(final int resultCode)
    {
        digests.onResult(resultCode, stream.seq(command), stream.orderId(command), stream.uid(command),
            stream.price(command), stream.size(command), stream.reserveBidPrice(command));
        if (ExchangeCoreResult.SUCCESS != resultCode && null != expectedEvents)
        {
            expectedEvents.onNonSuccess(stream.seq(command), resultCode);
        }
    }

    void addTo(final Map<String, String> results)
    {
        results.put("trades.volumeLots", Long.toString(tradedLots));
        results.put("trades.sum(size*price)", Long.toString(tradedSum));
        results.put("trades.selfTrades", Long.toString(selfTradeCount));
        results.put("trades.takerCommands", Long.toString(takerCommandCount));
        results.put("trades.maxPerCommand", Long.toString(maxTradesPerCommand));
        results.put("reduces.count", Long.toString(reduceCount));
        results.put("reduces.volume", Long.toString(reducedLots));
        results.put("rejects.count", Long.toString(rejectCount));
        results.put("rejects.volume", Long.toString(rejectedLots));
    }
}
