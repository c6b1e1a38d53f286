package io.lockstep.settlement;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.compact.EventKeys;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.service.SteppedExchange;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A random run of the real core, and a second core that was restored to an earlier command and has traded on.
 *
 * @param lost all events of the first core.
 * @param kept all events of the second.
 */
public record ForkedHistory(List<SettlementEvent> lost, List<SettlementEvent> kept, Fork fork)
{
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(170);

    public static ForkedHistory random(final long seed, final int sharedCount, final int lostCount)
    {
        System.out.println("seed " + seed + ", " + sharedCount + " shared and " + lostCount + " lost commands");
        final int count = sharedCount + 2 * lostCount;
        final SteppedExchange original = new SteppedExchange(seed, count).advance(sharedCount + lostCount);
        final SteppedExchange restored = new SteppedExchange(seed, count).advance(sharedCount);
        final int sharedSeq = restored.events().size();
        final List<byte[]> snapshot = restored.snapshot();
        restored.restartAt(original.nowNs() + TimeUnit.SECONDS.toNanos(1));
        restored.advance(count - sharedCount);

        final List<SettlementEvent> lost = events(original, sharedSeq, 0);
        final List<SettlementEvent> kept = events(restored, sharedSeq, (lost.size() - sharedSeq + 1) * STEP_NS);
        final EventKeys keys = new EventKeys();
        final long highestOrderId = lost.stream().limit(sharedSeq)
            .mapToLong((event) -> keys.wrap(event.bytes()).orderId(0)).max().orElse(0);

        return new ForkedHistory(lost, kept, new Fork(SinkPosition.after(lost.get(sharedSeq - 1)),
            new EventView().wrap(lost.get(sharedSeq - 1).buffer(), 0).header().clusterTimeNs(),
            highestOrderId, (position) -> lost.stream().skip(sharedSeq).map(SinkPosition::after).anyMatch(
            position::equals), (handler) -> lost.stream().skip(sharedSeq).forEach(handler),
            (handler) -> snapshot.forEach((record) -> handler.accept(new UnsafeBuffer(record), 0))));
    }

    /** Spreads the events over time, so that there are many windows and candles. */
    private static List<SettlementEvent> events(final SteppedExchange exchange, final int sharedSeq, final long gapNs)
    {
        final EventView view = new EventView();
        final long chainId = view.wrap(new UnsafeBuffer(exchange.events().get(0)), 0).genesis().chainId();
        final long startNs = view.header().clusterTimeNs();
        final List<SettlementEvent> all = new ArrayList<>();
        long position = 0;
        long hash = chainId;
        for (final byte[] original : exchange.events())
        {
            final byte[] event = original.clone();
            final UnsafeBuffer buffer = new UnsafeBuffer(event);
            new EventHeaderEncoder().wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .clusterTimeNs(startNs + all.size() * STEP_NS + (all.size() < sharedSeq ? 0 : gapNs));
            hash = EventChain.next(hash, buffer, 0, event.length);
            buffer.putLong(event.length - Long.BYTES, hash, ByteOrder.LITTLE_ENDIAN);
            position = EventStream.positionAfter(position, event.length);
            all.add(new SettlementEvent(all.size() + 1, position, hash, chainId, event));
        }

        return all;
    }

    public int sharedSeq()
    {
        return (int)fork.sharedSeq();
    }

    /** The cluster's first event after the fork. */
    public SettlementEvent next()
    {
        return kept.get(sharedSeq());
    }
}
