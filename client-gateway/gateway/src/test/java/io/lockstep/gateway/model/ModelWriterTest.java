package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.service.RandomExchange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A model that was saved while events arrived, then loaded and caught up, must equal one that replayed all events.
 * {@code -Dlockstep.seed} sets the first seed, {@code -Dmodel.seeds} their number.
 */
@Timeout(300)
@ExtendWith(SeedNaming.class)
public class ModelWriterTest
{
    private static final int COMMANDS = 4_000;
    private static final int PART_LENGTH = 300;
    /** All instruments are there by then. A model without them has too few parts for events to come in between. */
    private static final int FIRST_EVENTS = 40;

    private EventScript script;

    public static LongStream seeds()
    {
        final long first = Long.getLong("lockstep.seed", 1);
        return LongStream.range(first, first + Long.getLong("model.seeds", 8));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldEqualAModelThatReadAllEvents(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        final RandomExchange exchange = new RandomExchange(seed, COMMANDS, 0, FeatureLevel.LATEST);
        final ReadModel expected = new ReadModel();
        final int beginAt = Math.max(FIRST_EVENTS, random.nextInt(exchange.eventCount() / 2));
        ModelWriter writer = null;
        ReadModel restored = null;
        final List<byte[]> parts = new ArrayList<>();
        for (int eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
        {
            expected.apply(exchange.event(eventSeq), 0);
            if (null != restored)
            {
                restored.apply(exchange.event(eventSeq), 0);
            }
            else if (eventSeq >= beginAt && exchange.isLastOfCommand(eventSeq) && 0 == random.nextInt(3))
            {
                writer = null == writer ? new ModelWriter(expected, PART_LENGTH) : writer;
                final ModelSerializer image = ModelSerializer.empty();
                final boolean isMore = writer.write(image);
                parts.add(Arrays.copyOf(image.array(), image.length()));
                if (!isMore)
                {
                    restored = read(parts);
                    assertTrue(restored.eventSeq() < eventSeq - 10, "it was written at once");
                    for (long next = restored.eventSeq() + 1; next <= eventSeq; next++)
                    {
                        restored.apply(exchange.event(next), 0);
                    }
                    assertSame(expected, restored);
                }
            }
        }
        assertTrue(null != restored, "the model was not written to its end");
        assertSame(expected, restored);
    }

    private static void assertSame(final ReadModel expected, final ReadModel actual)
    {
        final String where = "event " + expected.eventSeq();
        assertTrue(actual.isAtCommandBoundary(), where);
        final var expectedParts = ModelText.of(expected);
        final var actualParts = ModelText.of(actual);
        assertEquals(expectedParts.keySet(), actualParts.keySet(), where);
        expectedParts.forEach((name, part) -> assertEquals(part, actualParts.get(name), where + ' ' + name));
    }

    static ReadModel read(final List<byte[]> parts)
    {
        final ModelReader reader = new ModelReader();
        parts.forEach((part) -> reader.read(ModelSerializer.of(part)));
        return reader.model();
    }

    private ReadModel withOrdersOfOneAccount(final int count)
    {
        final ReadModel model = new ReadModel();
        script = new EventScript(model::apply).reference().account(1001);
        for (int i = 1; i <= count; i++)
        {
            script.limit(i, 1001, Side.SELL, TimeInForce.GTC, 5_000_000, 10, "order-" + i);
        }
        return model;
    }

    @Test
    void shouldSplitALargeAccountIntoSmallParts()
    {
        final ReadModel model = withOrdersOfOneAccount(5_000);
        final ModelWriter writer = new ModelWriter(model);
        final List<byte[]> parts = new ArrayList<>();
        for (boolean isMore = true; isMore;)
        {
            final ModelSerializer image = ModelSerializer.empty();
            isMore = writer.write(image);
            assertTrue(image.length() < 66 * 1024, image.length() + " bytes");
            parts.add(Arrays.copyOf(image.array(), image.length()));
        }
        assertSame(model, read(parts));
    }

    @Test
    void shouldGiveUpWhenTooManyUnwrittenOrdersChange()
    {
        final int count = 120_000;
        final ModelWriter writer = new ModelWriter(withOrdersOfOneAccount(count));
        writer.write(ModelSerializer.empty());
        writer.write(ModelSerializer.empty());
        assertFalse(writer.isOverrun());
        for (int i = 1; i <= count; i++)
        {
            script.closed(i, 1001, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1_000);
        }
        assertTrue(writer.isOverrun());
        assertThrows(IllegalStateException.class, () -> writer.write(ModelSerializer.empty()));
    }

    /** It had no orders that follow the price. */
    @Test
    void shouldReadWhatTheFirstFormatHas()
    {
        final RandomExchange exchange = new RandomExchange(1, COMMANDS, 0);
        final ReadModel model = new ReadModel();
        for (int eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
        {
            model.apply(exchange.event(eventSeq), 0);
        }
        final ModelWriter writer = new ModelWriter(model, PART_LENGTH);
        final List<byte[]> parts = new ArrayList<>();
        boolean isMore = true;
        while (isMore)
        {
            final ModelSerializer image = ModelSerializer.empty();
            image.format(1);
            isMore = writer.write(image);
            parts.add(Arrays.copyOf(image.array(), image.length()));
        }
        assertEquals(
            ModelText.present(model).toString().replaceAll("trails \\d+", "trails 0"),
            ModelText.present(read(parts)).toString());
    }

    @Test
    void shouldRejectWhatIsNotWhole()
    {
        final ModelWriter writer = new ModelWriter(new ReadModel());
        final ModelSerializer first = ModelSerializer.empty();
        writer.write(first);
        final ModelReader reader = new ModelReader();
        assertThrows(IllegalArgumentException.class, reader::model);
        reader.read(ModelSerializer.of(first.array()));
        assertThrows(IllegalArgumentException.class, reader::model);
        assertThrows(IllegalArgumentException.class, () -> reader.read(ModelSerializer.of(first.array())));
    }
}
