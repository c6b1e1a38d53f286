package io.lockstep.sbe.order;

import io.lockstep.sbe.common.OrderFieldPresenceDecoder;
import io.lockstep.sbe.common.OrderFieldsDecoder;
import io.lockstep.sbe.common.OrderFieldsEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Locale;
import java.util.regex.Pattern;

import static io.lockstep.sbe.order.OrderField.CHAIN_FILLED_QUANTITY;
import static io.lockstep.sbe.order.OrderField.STRATEGY_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OrderFieldTest
{
    @Test
    void shouldHaveARowForEachFieldOfTheSchema() throws ReflectiveOperationException
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OrderFieldsEncoder.ENCODED_LENGTH]);
        final OrderFieldsDecoder decoder = new OrderFieldsDecoder().wrap(buffer, 0);
        for (final OrderField field : OrderField.ALL)
        {
            final String name = Pattern.compile("_(.)").matcher(field.name().toLowerCase(Locale.ROOT))
                .replaceAll((match) -> match.group(1).toUpperCase(Locale.ROOT));
            final OrderFieldValues written = new OrderFieldValues().set(field, field.maxValue);
            final OrderFieldValues read = new OrderFieldValues();
            OrderFieldsCodec.put(new OrderFieldsEncoder().wrap(buffer, 0), written);

            assertEquals(true, OrderFieldPresenceDecoder.class.getMethod(name).invoke(decoder.presence()), name);
            assertEquals(field.offset, OrderFieldsDecoder.class.getMethod(name + "EncodingOffset").invoke(null), name);
            assertTrue(OrderFieldsCodec.get(buffer, 0, buffer.capacity(), read));
            assertEquals(written, read);
        }
        buffer.putLong(0, -1);
        assertEquals(OrderField.ALL.size(), decoder.presence().toString().split(",").length);
    }

    @Test
    void shouldReadAChainFromTheTagsOfTheShortForm()
    {
        for (final long id : new long[] {Long.MIN_VALUE, -5, 0, 7})
        {
            final OrderFieldValues fields = new OrderFieldValues().setShortForm(id, -1000, 0, 0);

            assertEquals(Math.max(-1, id), fields.get(CHAIN_FILLED_QUANTITY));
            assertEquals(id, fields.shortFormStrategyId());
            assertFalse(fields.isExtended());
            assertPacks(fields);
            assertPacks(fields.dropChainTags());
        }
    }

    @Test
    void shouldShowAChainToReadersOfTheShortFormUnlessItHasTags()
    {
        final OrderFieldValues fields = new OrderFieldValues().set(CHAIN_FILLED_QUANTITY, 7);

        assertTrue(fields.isExtended() && fields.fitsShortForm());
        assertEquals("7 -1000", fields.shortFormStrategyId() + " " + fields.shortFormStrategyType());
        fields.set(STRATEGY_ID, 42);
        assertEquals("42 0", fields.shortFormStrategyId() + " " + fields.shortFormStrategyType());
        assertFalse(fields.fitsShortForm());
    }

    @Test
    void shouldPackOnlyWhatComesBack()
    {
        assertPacks(new OrderFieldValues());
        assertPacks(new OrderFieldValues().setShortForm(Long.MAX_VALUE, Integer.MIN_VALUE, 2, 255));
        assertFalse(new OrderFieldValues().set(CHAIN_FILLED_QUANTITY, -2).fitsShortForm());
    }

    private static void assertPacks(final OrderFieldValues fields)
    {
        assertTrue(fields.fitsShortForm() && fields.pack() >= 0, fields::toString);
        assertEquals(fields, new OrderFieldValues().unpack(fields.shortFormStrategyId(), fields.pack()));
    }
}
