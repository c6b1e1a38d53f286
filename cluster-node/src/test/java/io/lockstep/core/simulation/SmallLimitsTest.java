package io.lockstep.core.simulation;

import io.lockstep.core.simulation.PatchedBuild.Patch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * A core built with limits small enough for a workload to reach follows the rules at those limits, and keeps working.
 */
class SmallLimitsTest
{
    private static final String LIMITS = "types/ExchangeLimits.java";
    private static final String ORACLE = "io.lockstep.core.reference.OracleRun";
    /** Few seeds fill the table of fee rates, as 15 to 17 do. Fewer get BUSY for a decision, as 74 does. */
    private static final long[] SEEDS = {14, 15, 16, 17, 74};
    private static final int COMMANDS = 6_000;
    private static final List<Patch> SMALL = List.of(
        limit("MAX_ACCOUNTS = 4_000_000", "MAX_ACCOUNTS = 25"),
        limit("MAX_INSTRUMENTS = 4_096", "MAX_INSTRUMENTS = 9"),
        limit("MAX_OPEN_ORDERS = 12_000_000", "MAX_OPEN_ORDERS = 20"),
        limit("MAX_CLOSED_ORDERS = 262_144", "MAX_CLOSED_ORDERS = 150"),
        limit("MIN_CLOSED_ORDERS_PER_ACCOUNT = 8", "MIN_CLOSED_ORDERS_PER_ACCOUNT = 3"),
        limit("MAX_TRADED_IDS = 32_000_000", "MAX_TRADED_IDS = 16"),
        limit("MAX_TRANSFERS = 4_000_000", "MAX_TRANSFERS = 25"),
        limit("MAX_PENDING_WITHDRAWALS = 1_000_000", "MAX_PENDING_WITHDRAWALS = 5"),
        limit("MAX_APPROVALS = 4_096", "MAX_APPROVALS = 4"),
        limit("MAX_UNAPPROVED_KEYS = 1_024", "MAX_UNAPPROVED_KEYS = 2"),
        limit("MAX_API_KEYS = 8_000_000", "MAX_API_KEYS = 6"),
        limit("MAX_FEE_RATES = 100_000", "MAX_FEE_RATES = 9"));
    /** Three less than what the workload's accounts come to. */
    private static final List<Patch> FEW_BALANCES = List.of(
        limit("MAX_ACCOUNTS = 4_000_000", "MAX_ACCOUNTS = 25"),
        limit("MAX_BALANCES = 64_000_000", "MAX_BALANCES = 172"));

    private static Patch limit(final String text, final String replacement)
    {
        return new Patch(LIMITS, text, replacement);
    }

    @Test
    @Tag("system")
    @Tag("slow")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldRefuseAtEveryBoundAndGoOn()
    {
        assertEquals(
            "[ACCOUNT, ADJUST, DECIDE, DEPOSIT, FEES, HOLD, MOVE, PLACE, PLACE_LIST, PLACE_TRAILING, PUT_KEY, " +
            "QUOTES, REPLACE, REVOKE_KEY, TRANSFER, WITHDRAW]",
            busyCommands("small-limits", SMALL), "commands that were answered BUSY");
    }

    @Test
    @Tag("system")
    @Tag("slow")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldRefuseWhatMayNeedABalanceWhenThereIsNoRoomForOne()
    {
        assertEquals(
            "[ACCOUNT, ADJUST, DEPOSIT, HOLD, INSTRUMENT, PLACE, PLACE_LIST, PLACE_TRAILING, QUOTES, TRANSFER, " +
            "WITHDRAW]",
            busyCommands("few-balances", FEW_BALANCES), "commands that were answered BUSY");
    }

    private static String busyCommands(final String name, final List<Patch> limits)
    {
        final PatchedBuild core = PatchedBuild.ofCore(name, limits, true);
        final Map<String, Long> busy = new TreeMap<>();
        for (final long seed : SEEDS)
        {
            count(core.call(ORACLE, "counts", seed, COMMANDS), busy);
        }
        System.out.println(name + ": " + SEEDS.length + " seeds of " + COMMANDS + " commands: " + busy);
        return busy.keySet().toString();
    }

    private static void count(final Object counts, final Map<String, Long> busy)
    {
        for (final Map.Entry<?, ?> entry : ((Map<?, ?>)counts).entrySet())
        {
            final String what = entry.getKey().toString();
            if (what.startsWith("refusal of ") && what.endsWith(" BUSY"))
            {
                busy.merge(what.split(" ")[2], (Long)entry.getValue(), Long::sum);
            }
        }
    }
}
