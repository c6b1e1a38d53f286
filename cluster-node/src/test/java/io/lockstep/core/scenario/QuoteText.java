package io.lockstep.core.scenario;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The syntax of quotes in scenario tables: {@code quotes ACCOUNT [(BUY | SELL | ?) QTY@PRICE...]...}. */
final class QuoteText
{
    private final ReplaceQuotes command = new ReplaceQuotes();

    ReplaceQuotes parse(final String[] words, final long requestTimeNs)
    {
        command.accountId = Long.parseLong(words[1]);
        command.instrumentId = 1;
        command.requestTimeNs = requestTimeNs;
        command.levelCount = 0;
        Side side = null;
        for (int i = 2; i < words.length; i++)
        {
            final String[] numbers = words[i].split("@");
            if (1 == numbers.length)
            {
                side = "?".equals(words[i]) ? null : Side.valueOf(words[i]);
                continue;
            }
            final ReplaceQuotes.Level level = command.levels[command.levelCount++];
            level.side = side;
            level.quantity = Long.parseLong(numbers[0]);
            level.price = Long.parseLong(numbers[1]);
        }
        return command;
    }

    /** The reply to the last command: the order at each level, or what a reject says besides its code. */
    String reply(final CommandOutcome outcome)
    {
        if (RejectCode.NONE != outcome.code())
        {
            return "REJECTED " + outcome.code() + (0 == outcome.affectedOrders() ? "" : " " + outcome.affectedOrders());
        }
        final StringBuilder text = new StringBuilder("QUOTES");
        for (int i = 0; i < command.levelCount; i++)
        {
            text.append(NULL_VALUE == outcome.quoteOrderId(i) ? " none" : " #" + outcome.quoteOrderId(i));
        }
        return text.toString();
    }
}
