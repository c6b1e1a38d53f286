package io.lockstep.gateway.model;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.service.SteppedExchange;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The prices of markets in the model, against those of the real core. */
class MarketChangesTest
{
    private static ReadModel ofSnapshot(final SteppedExchange exchange)
    {
        final SnapshotModelBuilder builder = new SnapshotModelBuilder();
        exchange.snapshot().forEach((record) -> builder.onRecord(new UnsafeBuffer(record), 0));
        return builder.model();
    }

    @Test
    void shouldHaveTheCoresPricesFromEventsAndFromASnapshot()
    {
        final SteppedExchange exchange = new SteppedExchange(List.of(), FeatureLevel.LATEST);
        final ReadModel model = new ReadModel();
        final Set<Command.Kind> changes = EnumSet.of(Command.Kind.UPDATE_INSTRUMENT, Command.Kind.REFERENCE_PRICE);
        final Set<Command.Kind> unseen = EnumSet.copyOf(changes);
        for (final Command command : OracleRun.commands(1, 4_000, FeatureLevel.LATEST))
        {
            exchange.apply(command);
            exchange.eventsAfter(model.eventSeq()).forEach((event) -> model.apply(new UnsafeBuffer(event), 0));
            assertPrices(exchange, model);
            if (changes.contains(command.kind()))
            {
                unseen.remove(command.kind());
                assertPrices(exchange, ofSnapshot(exchange));
            }
        }
        assertEquals(Set.of(), unseen);
    }

    private static void assertPrices(final SteppedExchange exchange, final ReadModel model)
    {
        model.referenceData().instruments().forEach((market) ->
        {
            final Instrument core = exchange.core().referenceData().instrument(market.instrumentId());
            final BookView book = model.book(market.instrumentId());
            assertEquals(Math.max(0, core.anchorPrice()), book.referencePrice());
            assertEquals(Math.max(0, core.lastTradePrice()), book.lastPrice());
            assertEquals(core.triggerPrice() > 0, book.isPricedByTrade());
        });
    }
}
