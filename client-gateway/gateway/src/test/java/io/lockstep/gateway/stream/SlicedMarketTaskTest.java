package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A subscription to many markets receives all of them, and no duty cycle encodes more than one slice. */
class SlicedMarketTaskTest implements Subscription.Reader
{
    private static final int MARKETS = 1_000;

    private final StreamHub hub = new StreamHub();
    private final StreamPublisher publisher = new StreamPublisher(hub, () -> 0, ExecutionIds.REPORT);
    private final ReadModel model = new ReadModel();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> messages = new ArrayList<>();
    private long nowNs;

    @BeforeEach
    void start()
    {
        final EventScript script = new EventScript(model::apply).genesis()
            .asset(EventScript.BTC, "BTC", 8).asset(EventScript.USDT, "USDT", 8);
        IntStream.rangeClosed(1, MARKETS).forEach((id) -> script.instrument(id, "M" + id));
        publisher.onReady(model, 0);
        model.listen(publisher);
    }

    @ParameterizedTest
    @ValueSource(strings = {"depth20", "bookTicker", "ticker", "avgPrice"})
    void shouldSpreadTheStreamsOfManyMarketsOverDutyCycles(final String kind)
    {
        IntStream.rangeClosed(1, MARKETS).forEach((id) -> subscribe("m" + id + '@' + kind));

        for (int cycle = 0; cycle < 2_000; cycle++)
        {
            final int before = messages.size();
            passMillisecond();
            assertTrue(messages.size() - before <= SlicedMarketTask.MAX_SLICE_EVENTS);
        }

        assertEquals(MARKETS, messages.size());
    }

    @Test
    void shouldWriteTheTickersOfAllMarketsInSlicesAndSendThemAsOne() throws IOException
    {
        subscribe("!ticker@arr");

        while (messages.isEmpty())
        {
            passMillisecond();
        }

        assertTrue(TimeUnit.NANOSECONDS.toMillis(nowNs) >= 999 + MARKETS / SlicedMarketTask.MAX_SLICE_EVENTS);
        assertEquals(
            IntStream.rangeClosed(1, MARKETS).mapToObj((id) -> "M" + id).toList(),
            new ObjectMapper().readTree(messages.get(0)).findValuesAsString("s"));
    }

    private void subscribe(final String name)
    {
        hub.subscribe(new Subscription(hub.topic(name, TimeUnit.MILLISECONDS), this, ""), channel.eventLoop());
    }

    private void passMillisecond()
    {
        nowNs += TimeUnit.MILLISECONDS.toNanos(1);
        publisher.onCycle(nowNs);
        channel.runPendingTasks();
    }

    @Override
    public void onFrame(final ByteBuf frame)
    {
        final int length = frame.getByte(1);
        frame.skipBytes(127 == length ? 10 : 126 == length ? 4 : 2);
        messages.add(frame.toString(StandardCharsets.UTF_8));
        frame.release();
    }

    @Override
    public void onFramesEnd()
    {
    }

    @Override
    public long roomBytes()
    {
        return Integer.MAX_VALUE;
    }

    @Override
    public void onLoss()
    {
        throw new AssertionError("events were lost");
    }
}
