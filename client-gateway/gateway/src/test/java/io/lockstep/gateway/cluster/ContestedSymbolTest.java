package io.lockstep.gateway.cluster;

import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.gateway.checkpoint.ModelLoader;
import io.lockstep.gateway.checkpoint.ModelStartPoint;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import io.lockstep.projection.ReferenceData;
import io.lockstep.service.SteppedExchange;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** An exchange that has listed two spellings of one symbol below feature level 8. */
@Timeout(60)
class ContestedSymbolTest
{
    @Test
    void shouldUseASnapshotOnlyWithoutTheEventsAndThenGiveTheNameToNeitherMarket(@TempDir final Path directory)
    {
        final SnapshotModelBuilder snapshot = new SnapshotModelBuilder();
        withSecondSpelling().snapshot().forEach((record) -> snapshot.onRecord(new UnsafeBuffer(record), 0));

        try (ModelLoader loader = new ModelLoader(directory.resolve("model"), (minEventSeq, stop) -> snapshot, 0))
        {
            final ModelStartPoint first = await(loader);
            assertEquals(ModelStartPoint.Source.FIRST_EVENT, first.source());
            loader.reject(first, "retention has deleted it");

            final ReferenceData names = await(loader).model().referenceData();
            assertNull(names.instrument("AAABBB"));
            assertEquals(71, names.instrument("AAA_BBB").instrumentId());
            assertEquals(72, names.instrument("AAABBB_72").instrumentId());
            assertEquals("AAA_BBB", names.instrument(71).compactSymbol());
        }
    }

    private static ModelStartPoint await(final ModelLoader loader)
    {
        ModelStartPoint start = loader.poll();
        while (null == start && !Thread.currentThread().isInterrupted())
        {
            Thread.yield();
            start = loader.poll();
        }
        return start;
    }

    private static SteppedExchange withSecondSpelling()
    {
        final List<Command> setUp = OracleRun.commands(1, 0, 7);
        final SteppedExchange exchange = new SteppedExchange(setUp, 7).advance(setUp.size());
        for (final int id : List.of(71, 72))
        {
            exchange.apply(new Command(exchange.nowNs(), Command.Kind.ASSET, new Asset(id, 0, Code16.of("A" + id))));
        }
        for (final int id : List.of(71, 72))
        {
            exchange.apply(new Command(exchange.nowNs(), Command.Kind.INSTRUMENT, new InstrumentDefinition(
                id, Code16.of(71 == id ? "AAA_BBB" : "AAABBB"), 71, 72, 0, 0, 1, 1, 9, 1, 1, 9, 0, 99, 5, 4, 0, 0, 0,
                InstrumentStatus.TRADING)));
        }
        return exchange;
    }
}
