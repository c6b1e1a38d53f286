package io.lockstep.deploy.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks what a reader of the feed saw against the books and trades of the events. It does no I/O. */
final class FeedChecker
{
    private final List<BookState> states;
    private final Set<PublicTrade> trades;

    /** @param states after each command of the events; not empty. */
    FeedChecker(final List<BookState> states, final Set<PublicTrade> trades)
    {
        this.states = states;
        this.trades = trades;
    }

    /** Whether a reader has seen the last command that changed a book. */
    boolean isCurrent(final List<BookState> seen)
    {
        int index = states.size() - 1;
        while (index > 0 && states.get(index - 1).digest() == states.get(index).digest())
        {
            index--;
        }
        final BookState lastChange = states.get(index);
        final BookState last = seen.isEmpty() ? null : seen.getLast();
        return null != last && (last.timeNs() > lastChange.timeNs() || last.equals(lastChange));
    }

    List<Violation> findings(final String reader, final List<BookState> seen, final List<PublicTrade> seenTrades)
    {
        final List<Violation> findings = new ArrayList<>();
        int cursor = 0;
        for (final BookState state : seen)
        {
            // Ignore later states, because an order may expire after the events were read.
            if (state.timeNs() > states.getLast().timeNs())
            {
                break;
            }
            final int index = indexOf(state, cursor);
            if (index < 0)
            {
                findings.add(new Violation(Violation.Rule.WRONG_BOOK, reader,
                    List.of("no command from " + states.get(cursor) + " on leads to " + state)));
            }
            cursor = Math.max(cursor, index);
        }
        long lastTradeId = 0;
        for (final PublicTrade trade : seenTrades)
        {
            if (!trades.contains(trade) || trade.tradeId() <= lastTradeId)
            {
                findings.add(new Violation(Violation.Rule.WRONG_BOOK, reader,
                    List.of("after trade " + lastTradeId + " came a wrong or repeated " + trade)));
            }
            lastTradeId = trade.tradeId();
        }
        if (!isCurrent(seen) || seenTrades.isEmpty())
        {
            findings.add(new Violation(Violation.Rule.BOOK_BEHIND, reader, List.of("it saw " + seen.size() + " of " +
                states.size() + " commands, and " + seenTrades.size() + " of " + trades.size() + " trades")));
        }
        return findings;
    }

    private int indexOf(final BookState state, final int from)
    {
        for (int i = from; i < states.size() && states.get(i).timeNs() <= state.timeNs(); i++)
        {
            if (states.get(i).equals(state))
            {
                return i;
            }
        }
        return -1;
    }
}
