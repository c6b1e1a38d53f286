package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.Side;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

import static io.lockstep.deploy.checker.Violation.Rule.BOOK_BEHIND;
import static io.lockstep.deploy.checker.Violation.Rule.WRONG_BOOK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class FeedCheckerTest
{
    private static final BookState FIRST = new BookState(10, 1);
    private static final BookState SECOND = new BookState(20, 2);
    private static final BookState THIRD = new BookState(20, 3);
    private static final PublicTrade TRADE = new PublicTrade(1, 1, Side.BUY, 5, 6);

    private final FeedChecker checker =
        new FeedChecker(List.of(FIRST, SECOND, THIRD, new BookState(30, 3)), Set.of(TRADE));

    @Test
    void shouldAcceptAReaderThatSkippedCommandsWithASnapshot()
    {
        assertEquals(List.of(), rules(List.of(FIRST, THIRD, new BookState(31, 9)), TRADE));
    }

    @Test
    void shouldFindAReaderThatSawNothingOrStoppedEarly()
    {
        assertEquals(List.of(BOOK_BEHIND), rules(List.of()));
        assertEquals(List.of(BOOK_BEHIND), rules(List.of(THIRD)));
        assertEquals(List.of(BOOK_BEHIND), rules(List.of(FIRST, SECOND), TRADE));
    }

    @Test
    void shouldFindWrongBooksAndTrades()
    {
        assertEquals(List.of(WRONG_BOOK), rules(List.of(new BookState(10, 2), THIRD), TRADE));
        assertEquals(List.of(WRONG_BOOK), rules(List.of(SECOND, FIRST, THIRD), TRADE));
        assertEquals(List.of(WRONG_BOOK), rules(List.of(THIRD), TRADE, TRADE));
        assertEquals(List.of(WRONG_BOOK), rules(List.of(THIRD), new PublicTrade(1, 1, Side.SELL, 5, 6)));
    }

    @Test
    void shouldTellQueuesApartByTheirOrder()
    {
        assertNotEquals(
            BookState.extend(BookState.extend(0, 1, Side.BUY, 5, 1), 1, Side.BUY, 5, 2),
            BookState.extend(BookState.extend(0, 1, Side.BUY, 5, 2), 1, Side.BUY, 5, 1));
    }

    private List<Violation.Rule> rules(final List<BookState> seen, final PublicTrade... trades)
    {
        return checker.findings("reader", seen, List.of(trades)).stream().map(Violation::rule).toList();
    }
}
