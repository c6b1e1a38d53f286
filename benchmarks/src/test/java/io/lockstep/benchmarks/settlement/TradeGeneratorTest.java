package io.lockstep.benchmarks.settlement;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TradeGeneratorTest
{
    private static final int TRADES = 500;

    /** Counts the trades that the bridge's own loop brings it, after that loop has checked the chain. */
    private static final class CountingSink implements EventSink
    {
        private final AtomicInteger trades = new AtomicInteger();
        private final EventView view = new EventView();
        private SinkPosition held = SinkPosition.EMPTY;

        @Override
        public String name()
        {
            return "counting";
        }

        @Override
        public SinkPosition open()
        {
            return held;
        }

        @Override
        public void write(final List<SettlementEvent> batch)
        {
            for (final SettlementEvent event : batch)
            {
                assertEquals(held.eventSeq() + 1, event.eventSeq());
                held = SinkPosition.after(event);
                if (TradeDecoder.TEMPLATE_ID == view.wrap(event.buffer(), 0).templateId())
                {
                    trades.incrementAndGet();
                }
            }
        }

        @Override
        public SinkPosition check()
        {
            return held;
        }

        @Override
        public void skip(final SettlementEvent event, final String reason)
        {
            throw new IllegalStateException(reason);
        }

        @Override
        public void wipe(final String what)
        {
            held = new SinkPosition(0, Checkpoint.START);
        }

        @Override
        public void close()
        {
            // Nothing is open.
        }
    }

    @Test
    void shouldMakeEventsThatTheBridgeTakesForThoseOfAnExchange(@TempDir final Path folder)
    {
        final CountingSink sink = new CountingSink();
        try (TradeGenerator made = new TradeGenerator(folder.resolve("journal")))
        {
            made.add(TRADES);
            try (SinkDriver running = new SinkDriver(sink, new SinkStatus(), made.journal(), folder, 100))
            {
                running.await(made.journal().lastEventSeq());
            }
        }
        assertEquals(TRADES, sink.trades.get());
    }
}
