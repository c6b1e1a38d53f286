package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.sbe.common.InstrumentStatus;
import org.junit.jupiter.api.Test;

import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Equal models serialize to the same bytes, regardless of the order of their events. */
class ModelSerializerTest
{
    @Test
    void shouldWriteInstrumentsInOneOrder()
    {
        assertEquals("AP".hashCode(), "B1".hashCode(), "names that a hash table would keep as they came");
        final ReadModel model = new ReadModel();
        add(model, instrument(1, "AP"));
        add(model, instrument(2, "B1"));
        final ReadModel other = new ReadModel();
        add(other, instrument(2, "B1"));
        add(other, instrument(1, "AP"));
        assertArrayEquals(bytes(model), bytes(other));
    }

    @Test
    void shouldWriteFeesInOneOrder()
    {
        final ReadModel model = new ReadModel();
        model.state().changeFees(1, 32, 10, 20);
        model.state().changeFees(2, 1, 30, 40);
        final ReadModel other = new ReadModel();
        other.state().changeFees(2, 1, 30, 40);
        other.state().changeFees(1, 32, 10, 20);
        assertArrayEquals(bytes(model), bytes(other));
    }

    private static void add(final ReadModel model, final Instrument instrument)
    {
        model.state().referenceData = model.referenceData().with(instrument);
    }

    private static Instrument instrument(final int instrumentId, final String symbol)
    {
        final Asset asset = new Asset(0, "", 0);
        return new Instrument(
            instrumentId, symbol, asset, asset, 0, 0, 1, 1, 10, 1, 1, 10, 1, 10, 1, 0, 0, 0,
            InstrumentStatus.TRADING, null);
    }

    private static byte[] bytes(final ReadModel model)
    {
        final ModelSerializer image = ModelSerializer.empty();
        model.state().image(image);
        return Arrays.copyOf(image.array(), image.length());
    }
}
