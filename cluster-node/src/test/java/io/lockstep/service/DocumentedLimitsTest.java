package io.lockstep.service;

import io.lockstep.sbe.FillLimit;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.service.status.SessionLimits;
import io.lockstep.service.verdict.CommandBars;
import io.lockstep.service.verdict.MessageBudgets;
import io.lockstep.service.verdict.VerdictStore;
import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import static io.lockstep.core.types.ExchangeLimits.MAX_ACCOUNTS;
import static io.lockstep.core.types.ExchangeLimits.MAX_API_KEYS;
import static io.lockstep.core.types.ExchangeLimits.MAX_APPROVALS;
import static io.lockstep.core.types.ExchangeLimits.MAX_ASSETS;
import static io.lockstep.core.types.ExchangeLimits.MAX_BALANCES;
import static io.lockstep.core.types.ExchangeLimits.MAX_CLOSED_ORDERS;
import static io.lockstep.core.types.ExchangeLimits.MAX_COUNTDOWNS;
import static io.lockstep.core.types.ExchangeLimits.MAX_COUNTDOWN_NS;
import static io.lockstep.core.types.ExchangeLimits.MAX_FEE_PPM;
import static io.lockstep.core.types.ExchangeLimits.MAX_FEE_RATES;
import static io.lockstep.core.types.ExchangeLimits.MAX_ICEBERG_PARTS;
import static io.lockstep.core.types.ExchangeLimits.MAX_ID;
import static io.lockstep.core.types.ExchangeLimits.MAX_INSTRUMENTS;
import static io.lockstep.core.types.ExchangeLimits.MAX_MAKER_PROTECTIONS;
import static io.lockstep.core.types.ExchangeLimits.MAX_OPEN_ORDERS;
import static io.lockstep.core.types.ExchangeLimits.MAX_OPEN_ORDERS_PER_ACCOUNT_AND_INSTRUMENT;
import static io.lockstep.core.types.ExchangeLimits.MAX_PENDING_WITHDRAWALS;
import static io.lockstep.core.types.ExchangeLimits.MAX_PROTECTION_INTERVAL_NS;
import static io.lockstep.core.types.ExchangeLimits.MAX_QUOTE_LEVELS;
import static io.lockstep.core.types.ExchangeLimits.MAX_SCALE;
import static io.lockstep.core.types.ExchangeLimits.MAX_TRADED_IDS;
import static io.lockstep.core.types.ExchangeLimits.MAX_TRANSFERS;
import static io.lockstep.core.types.ExchangeLimits.MAX_UNAPPROVED_KEYS;
import static io.lockstep.core.types.ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT;
import static io.lockstep.core.types.ExchangeLimits.TRADED_ID_MEMORY_NS;
import static io.lockstep.core.types.ExchangeLimits.TRANSFER_MEMORY_NS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Compares the numbers in the manual's hand-written tables of limits with the constants. */
class DocumentedLimitsTest
{
    private static final String LIMITS = "reference/limits.md";
    private static final Pattern NUMBER = Pattern.compile("\\b\\d+(,\\d{3})*\\b");
    private static final int PPM_PER_PERCENT = 10_000;

    @Test
    void shouldStateTheCapacities() throws Exception
    {
        assertRow(LIMITS, "accounts", MAX_ACCOUNTS, MAX_BALANCES);
        assertRow(LIMITS, "assets", MAX_ASSETS);
        assertRow(LIMITS, "instruments", MAX_INSTRUMENTS);
        assertRow(LIMITS, "account id", MAX_ID);
        assertRow(LIMITS, "open orders", MAX_OPEN_ORDERS, MAX_OPEN_ORDERS_PER_ACCOUNT_AND_INSTRUMENT);
        assertRow(LIMITS, "decimals", MAX_SCALE);
        assertRow(LIMITS, "levels of one", MAX_QUOTE_LEVELS);
        assertRow(LIMITS, "slices", MAX_ICEBERG_PARTS);
        assertRow(LIMITS, "[fills of one order]", FillLimit.OF_NEW_EXCHANGE);
        assertRow(LIMITS, "fee or rebate", MAX_FEE_PPM / PPM_PER_PERCENT);
        assertRow(LIMITS, "fee rates", MAX_FEE_RATES);
        assertRow(LIMITS, "API keys", MAX_API_KEYS);
        assertRow(LIMITS, "open [approvals]", MAX_APPROVALS, MAX_UNAPPROVED_KEYS);
        assertRow(LIMITS, "held withdrawals", MAX_PENDING_WITHDRAWALS);
        assertRow(LIMITS, "dead man's switches", MAX_COUNTDOWNS, NANOSECONDS.toHours(MAX_COUNTDOWN_NS));
        assertRow(LIMITS, "maker protections", MAX_MAKER_PROTECTIONS, NANOSECONDS.toHours(MAX_PROTECTION_INTERVAL_NS));
        assertRow(LIMITS, "[barred commands]", CommandBars.CAPACITY);
        assertRow(LIMITS, "remembered transfers", MAX_TRANSFERS, NANOSECONDS.toDays(TRANSFER_MEMORY_NS));
        assertRow(LIMITS, "[messages of one SBE key]", MessageLimit.MIN, MessageLimit.MAX);
        assertRow(LIMITS, "SBE keys with", MessageBudgets.MAX_OWN_LIMITS);
        assertRow(LIMITS, "SBE sessions", SessionLimits.DEFAULT.total());
        assertRow(LIMITS, "sessions of", SessionLimits.DEFAULT.perKey(), SessionLimits.DEFAULT.ofAllKeys());
    }

    @Test
    void shouldStateWhatIsRemembered() throws Exception
    {
        final long minutes = NANOSECONDS.toMinutes(VerdictStore.RETENTION_NS);
        final long days = NANOSECONDS.toDays(TRANSFER_MEMORY_NS);
        final long verdicts = constant("service.verdict.VerdictStore", "CAPACITY");
        assertRow(LIMITS, "verdicts on SBE commands", minutes, verdicts);
        assertRow(LIMITS, "verdicts on signed requests", minutes, verdicts);
        assertRow(LIMITS, "rejected money commands", days, verdicts);
        assertRow(LIMITS, "applied money commands", days);
        assertRow(LIMITS, "client order ids", MAX_CLOSED_ORDERS, MIN_CLOSED_ORDERS_PER_ACCOUNT);
        assertRow(LIMITS, "ids of evicted orders", NANOSECONDS.toMinutes(TRADED_ID_MEMORY_NS), MAX_TRADED_IDS);
    }

    @Test
    void shouldStateTheLimitsOfMessages() throws IOException
    {
        assertRow("api/sbe.md", "messages", BatchFormat.MAX_MESSAGES);
        assertRow("api/sbe.md", "length", BatchFormat.MAX_LENGTH);
        assertRow("api/sbe.md", "one message", 1, BatchFormat.MAX_MESSAGE_LENGTH);
        assertRow("api/sbe.md", "all messages", BatchFormat.MAX_UNPACKED_LENGTH);
        assertRow("api/kafka.md", "`user_id`", 1, MAX_ID);
        assertRow("api/kafka.md", "`asset_id`", 1, MAX_ASSETS);
    }

    /** The second cell of the one row that starts with the label must have these numbers, and no others. */
    private static void assertRow(final String page, final String label, final long... numbers) throws IOException
    {
        final List<List<Long>> rows = Files.readAllLines(ManualTable.find(Path.of("docs", page))).stream()
            .filter((line) -> line.startsWith("| " + label))
            .map((line) -> NUMBER.matcher(line.split("\\|")[2]).results()
            .map((number) -> Long.valueOf(number.group().replace(",", ""))).toList()).toList();
        assertEquals(List.of(LongStream.of(numbers).boxed().toList()), rows, label + " in " + page);
    }

    /** Reads a constant that is not public. */
    private static long constant(final String className, final String name) throws ReflectiveOperationException
    {
        final Field field = Class.forName("io.lockstep." + className).getDeclaredField(name);
        field.setAccessible(true);
        return field.getLong(null);
    }
}
