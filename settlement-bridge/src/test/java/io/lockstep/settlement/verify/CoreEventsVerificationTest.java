package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.service.RandomExchange;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The events of the real core, for random commands, pass the verifier, and so do the rows written for them. */
class CoreEventsVerificationTest
{
    private static final int COMMANDS = 5_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void shouldSettleAndVerifyEveryEvent(final long seed)
    {
        final List<SettlementEvent> events = events(new RandomExchange(seed, COMMANDS, 0, FeatureLevel.LATEST));

        final VerifiedStream verified = VerifiedStream.of(events);

        assertEquals(List.of(), VerifiedStream.lines(VerifiedStream.failed(verified.model().checks())));
        assertEquals(List.of(), VerifiedStream.lines(verified.failed(new MemoryTables(events))));
    }

    private static List<SettlementEvent> events(final RandomExchange exchange)
    {
        final EventStreamFixture stream =
            new EventStreamFixture(new EventView().wrap(exchange.event(1), 0).genesis().chainId());
        for (long eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
        {
            stream.append(exchange.event(eventSeq).byteArray());
        }
        return stream.events();
    }
}
