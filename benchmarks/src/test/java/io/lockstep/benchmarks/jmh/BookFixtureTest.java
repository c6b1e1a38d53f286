package io.lockstep.benchmarks.jmh;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class BookFixtureTest
{
    private static final int ORDERS = 100;

    /** The fixture throws unless each command has its effect. Every slot comes up several times. */
    @ParameterizedTest
    @EnumSource
    void shouldRepeatACommandOnABookOfSteadySize(final BookCommand command)
    {
        final BookFixture book = new BookFixture(command, ORDERS);
        for (int i = 0; i < 10 * ORDERS; i++)
        {
            book.prepare();
            book.apply();
            book.restore();
        }
    }

    @Test
    void shouldFailIfACommandChangesNothing()
    {
        final BookFixture book = new BookFixture(BookCommand.MOVE, ORDERS);
        book.prepare();
        book.apply();
        book.apply();

        assertFails("the command emitted no event", book);
    }

    @Test
    void shouldFailIfACommandIsRejected()
    {
        final BookFixture book = new BookFixture(BookCommand.REPLACE, ORDERS);
        // A replacement that is never applied leaves its slot with the id of no order.
        for (int i = 0; i < 20 * ORDERS; i++)
        {
            book.prepare();
        }
        book.apply();

        assertFails("the command was rejected: UNKNOWN_ORDER", book);
    }

    @Test
    void shouldFailIfTheBookChangesItsSize()
    {
        final BookFixture book = new BookFixture(BookCommand.IOC, ORDERS);
        for (int i = 0; i < 2; i++)
        {
            book.prepare();
            book.apply();
        }

        assertFails("IOC: open orders must be 100, not 99", book);
    }

    @Test
    void shouldNameTheLimitsOfTheBook()
    {
        assertEquals("orders: must be 100 to 9000000, not 99",
            assertThrows(IllegalArgumentException.class, () -> new BookFixture(BookCommand.IOC, 99)).getMessage());
    }

    private static void assertFails(final String message, final BookFixture book)
    {
        assertEquals(message, assertThrows(IllegalStateException.class, book::restore).getMessage());
    }
}
