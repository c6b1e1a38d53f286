package io.lockstep.deploy.command.admin;

import java.io.PrintWriter;
import java.util.List;

/** The requests of released trading programs that get another answer from a feature level on. Stateless. */
final class ChangedAnswers
{
    private record Change(int level, String text)
    {
    }

    private static final List<Change> CHANGES = List.of(
        new Change(3, "an order list is rejected unless all of its orders fit the order rate limits"),
        new Change(5, "a copy of a rejected request gets the same reject, and is not evaluated again"),
        new Change(6, "every trade of an order can trigger a stop, and not only its last"),
        new Change(6, "an OCO list is rejected unless its limit price is beyond the last price"),
        new Change(6, "a trailing market buy holds more, to cover its delta"),
        new Change(6, "an order's first fill lowers the counts of the order rate limits"),
        new Change(6, "iceberg stops, and amendments of stops and of a list's orders, are applied and not rejected"),
        new Change(7, "FIX: a G that changes more than a smaller OrderQty replaces the order, and is not rejected"),
        new Change(8, "FIX: a G whose OrderQty is not above CumQty cancels the rest (150=5, 39=2). " +
        "Below, it is rejected, and the order stays"),
        new Change(8, "FIX: a G that a fill overtakes, or that reprices an iceberg or a GTD order, is applied and " +
        "not rejected"),
        new Change(8, "FIX: AvgPx covers all replacements of an order. With fix.replace.keeps.order.id=true they " +
        "keep its OrderID"),
        new Change(8, "FIX: a signed Logon that was used is also rejected by another gateway, or after a restart"),
        new Change(8, "a MARKET, FOK or stop order with DECREMENT is placed, and not rejected"),
        new Change(8, "a change of a market no longer rounds the last price, the reference price and the best " +
        "prices of trailing stops"),
        new Change(9, "the id of an order that has traded stays taken for three minutes after the order's eviction"),
        new Change(9, "a late copy of a cancel, an amendment or a move no longer changes a later order with that id"));

    private ChangedAnswers()
    {
    }

    /** Prints the changes of the levels above the current one, up to the new one. */
    static void print(final long currentLevel, final int newLevel, final PrintWriter err)
    {
        final List<Change> changes =
            CHANGES.stream().filter((change) -> change.level() > currentLevel && change.level() <= newLevel).toList();
        err.println(changes.isEmpty() ? "No answer to a program that trades over SBE, FIX or HTTP changes." :
            "Programs that trade over SBE, FIX or HTTP keep their protocol, but these answers change. " +
            "Tell your customers first:");
        changes.forEach((change) -> err.println("  level " + change.level() + ": " + change.text()));
    }
}
