package io.lockstep.settlement.cql;

import io.lockstep.settings.testing.ManualTable;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.TableGroup;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Generates the manual's lists of the tables: their keys, and their partition sizes at 100 million trades a day. */
class PartitionSizesTest
{
    private static final Path PAGE = Path.of("docs", "reference", "tables.md");
    private static final Pattern KEY = Pattern.compile("PRIMARY KEY \\((.*)\\)|(\\w+) \\w+ PRIMARY KEY");
    private static final Pattern COMPACTION = Pattern.compile("'(\\w+)CompactionStrategy'");
    private static final int TRADES_A_DAY = 100_000_000;
    private static final int DAYS_IN_MONTH = 31;
    private static final int MINUTES_IN_DAY = 1_440;
    /** An account that trades in all of so many markets every day, and moves money so often. */
    private static final int MARKETS = 500;
    private static final int MOVEMENTS_A_DAY = 5_000;
    /** Cassandra warns of partitions beyond 100 MiB. */
    private static final double MAX_MEGABYTES = 104.8576;
    /** Tables that grow with the number of accounts, assets and markets only. */
    private static final Set<Table> SMALL = EnumSet.of(Table.ASSETS, Table.INSTRUMENTS, Table.ACCOUNTS, Table.FEES,
        Table.TRADE_ID_GAPS, Table.BALANCES, Table.HISTORY_PROGRESS, Table.SETTLEMENT_PROGRESS);

    private record Partition(String content, long rows)
    {
    }

    private static Partition largest(final Table table)
    {
        final long bucket = RowMapper.ROWS_PER_BUCKET;
        return switch (table)
        {
            case SETTLED_TRADES -> new Partition("a trade", 1);
            case ORDERS, ORDER_LISTS -> new Partition("an order, or a list", 1);
            case ORDERS_BY_CLIENT_ID -> new Partition("a client order id, in each market", MARKETS);
            case ORDER_DECREMENTS -> new Partition("an order that is decremented 100,000 times", bucket);
            case TRAILING_STOPS -> new Partition("a trailing stop", 1);
            case WITHDRAWAL_ENDS, WITHDRAWAL_HOLDS -> new Partition("a withdrawal", 1);
            case MARKET_TRADES -> new Partition("a market's among 100,000 trades", bucket);
            case USER_TRADES -> new Partition("100,000 reports of an account", bucket);
            // Where one order takes another's place, a report has two rows.
            case ORDER_HISTORY -> new Partition("100,000 reports of an account, with two rows each", 2 * bucket);
            case BALANCE_LEDGER -> new Partition("100,000 changes of a balance", bucket);
            case AUDIT_EVENTS -> new Partition("the audited among 100,000 events", bucket);
            case MONEY_MOVEMENTS, REJECTED_COMMANDS -> new Partition("an account's among 100,000 events", bucket);
            case FILLED_BUCKETS -> new Partition("100,000 of the partitions above", bucket);
            case CANDLES -> new Partition("a market's month of minutes", (long)DAYS_IN_MONTH * MINUTES_IN_DAY);
            case TRADE_DAYS -> new Partition("a market's day", TRADES_A_DAY / bucket + 1);
            case ACCOUNT_STATISTICS -> new Partition(
                "an account's month, in " + MARKETS + " markets", (long)DAYS_IN_MONTH * MARKETS);
            case DEPOSITS_AND_WITHDRAWALS -> new Partition(
                "an account's month, with 5,000 a day", (long)DAYS_IN_MONTH * MOVEMENTS_A_DAY);
            default -> throw new AssertionError(table + " has no bound");
        };
    }

    @Test
    void shouldStayBoundedAt100MillionTradesADay() throws IOException
    {
        final Map<Table, long[]> sizes = new EnumMap<>(Table.class);
        new RowMapper().map(EventStreamFixture.random(1, 4_000).events()).forEach((row) ->
        {
            final long[] size = sizes.computeIfAbsent(row.table(), (table) -> new long[2]);
            size[0]++;
            size[1] += row.sizeBytes();
        });
        final StringBuilder text = new StringBuilder(
            "| table | a partition has | rows, at most | MB |\n|---|---|---|---|\n");
        for (final Table table : Table.values())
        {
            if (!SMALL.contains(table) && TableGroup.COMPACT != table.group())
            {
                final Partition partition = largest(table);
                final long[] size = sizes.get(table);
                final double megabytes = partition.rows * (double)size[1] / size[0] / 1e6;
                assertTrue(megabytes <= MAX_MEGABYTES, table + " has partitions of " + megabytes + " MB");
                text.append(String.format(Locale.ROOT, "| `%s` | %s | %,d | %s |%n", table.cqlName(),
                    partition.content, partition.rows, megabytes < 1 ? "less than 1" : Math.round(megabytes)));
            }
        }
        ManualTable.assertShows(PAGE, "sizes of partitions", text.toString());
    }

    @Test
    void shouldListEveryTableWithItsKey() throws IOException
    {
        final List<String> statements = CqlSchema.statements(TestConfiguration.with("cql.layout", "compact"));
        ManualTable.assertShows(PAGE, "tables", List.of("table", "primary key", "group", "compaction"),
            Stream.of(Table.values()).sorted(Comparator.comparing(Table::group))
            .map((table) -> row(table, statements)));
    }

    private static String row(final Table table, final List<String> statements)
    {
        final String statement =
            statements.stream().filter((text) -> text.contains('.' + table.cqlName() + " (")).findAny().orElseThrow();
        final Matcher key = KEY.matcher(statement);
        final Matcher compaction = COMPACTION.matcher(statement);
        assertTrue(key.find(), statement);
        return ManualTable.row('`' + table.cqlName() + '`', '`' + key.group(null == key.group(1) ? 2 : 1) + '`',
            '`' + table.group().word() + '`', compaction.find() ? compaction.group(1) : "default");
    }
}
