package io.lockstep.settlement.check;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.cql.CqlSchema;
import io.lockstep.settlement.cql.RetentionValidator;
import io.lockstep.settlement.cql.RowMapper;
import io.lockstep.settlement.cql.TableDefinition;
import io.lockstep.settlement.sink.RecordKind;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import static io.lockstep.settlement.check.CheckReport.require;
import static io.lockstep.settlement.check.CheckReport.requireEqual;

/** Each method tries one kind of statement on the scratch tables, and throws when the result is wrong. */
final class CqlProbes
{
    private static final long BASE_MICROS = RowMapper.MUTABLE_BASE_MICROS;
    private static final int BATCH_BYTES = 40_000;
    private static final int BATCH_ROWS = 100;
    /** Bytes that Cassandra adds per row of one text column when it computes a batch's size. */
    private static final int ROW_OVERHEAD_BYTES = 60;
    private static final int IN_KEYS = 100;
    /** More than ScyllaDB's query_tombstone_page_limit, after which it sends an empty page. */
    private static final int TOMBSTONES = 21_000;
    private static final int PAGED_ROWS = 2_500;
    private static final int PAGE_ROWS = 1_000;
    private static final int ROWS_PER_REQUEST = 500;
    private static final long TTL_TOLERANCE_SECONDS = 600;
    private static final Map<String, Object> SAMPLES = Map.of(
        "int", Integer.MIN_VALUE, "bigint", Long.MIN_VALUE, "varint", BigInteger.TWO.pow(100), "text", "'\u00e9\u4e2d",
        "boolean", true, "timestamp", Instant.ofEpochMilli(1_700_000_000_123L));

    private final CqlSession session;
    private final ScratchTables scratch;
    private final SettlementConfiguration configuration;

    CqlProbes(final CqlSession session, final ScratchTables scratch, final SettlementConfiguration configuration)
    {
        this.session = session;
        this.scratch = scratch;
        this.configuration = configuration;
    }

    /** Runs first, while the tables are empty. */
    String columns()
    {
        int count = 0;
        for (final TableDefinition table : CqlSchema.tables(configuration))
        {
            final String names = String.join(", ", table.types().keySet());
            final List<Object> values = table.types().values().stream().map(SAMPLES::get).toList();
            session.execute(prepare("INSERT INTO " + scratch.name(table.name()) + " (" + names + ") VALUES (" +
                "?, ".repeat(values.size() - 1) + "?) USING TIMESTAMP " + BASE_MICROS).bind(values.toArray()));
            requireEqual(
                "rows of " + table.name(), List.of(values), rows("SELECT " + names + " FROM " +
                scratch.name(table.name())));
            count += values.size();
        }
        return count + " written and read back";
    }

    String timestamps()
    {
        final String table = scratch.name("assets");
        final PreparedStatement insert =
            prepare("INSERT INTO " + table + " (asset_id, code, scale) VALUES (1, ?, ?) USING TIMESTAMP ?");
        final String select = "SELECT code, scale, WRITETIME(code) FROM " + table + " WHERE asset_id = 1";
        session.execute(insert.bind("newer", 2, BASE_MICROS + 2));
        session.execute(insert.bind("older", 1, BASE_MICROS + 1));
        requireEqual("row after a late write", List.of(List.of("newer", 2, BASE_MICROS + 2)), rows(select));
        final long aheadMicros = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis() + TimeUnit.DAYS.toMillis(2));
        session.execute(insert.bind("ahead").setLong(2, aheadMicros));
        requireEqual("row after a write with an unset value", List.of(List.of("ahead", 2, aheadMicros)), rows(select));
        return "the highest wins, two days ahead is accepted, an unset value changes nothing";
    }

    String batches()
    {
        final String table = scratch.name("accounts");
        final PreparedStatement insert =
            prepare("INSERT INTO " + table + " (user_id, status) VALUES (?, ?) USING TIMESTAMP " + BASE_MICROS);
        final String text = "x".repeat(BATCH_BYTES / BATCH_ROWS - ROW_OVERHEAD_BYTES);
        batch(0, BATCH_ROWS, (id) -> insert.bind(id, text));
        requireEqual("rows of the batch", BATCH_ROWS, (int)rows("SELECT status FROM " + table).stream()
            .filter((row) -> text.equals(row.get(0))).count());
        return "unlogged, " + BATCH_BYTES + " bytes in " + BATCH_ROWS + " partitions";
    }

    String inLists()
    {
        final String trades = scratch.name("settled_trades");
        final String fills = scratch.name("user_trades");
        final List<Long> keys = LongStream.range(0, IN_KEYS).boxed().toList();
        final PreparedStatement trade = prepare("INSERT INTO " + trades + " (trade_id) VALUES (?)");
        final PreparedStatement fill =
            prepare("INSERT INTO " + fills + " (user_id, bucket, account_seq) VALUES (1, 0, ?)");
        for (final Long key : keys)
        {
            batch(0, 2, (index) -> (0 == index ? trade : fill).bind(key));
        }
        requireEqual(
            "partitions found", IN_KEYS, rows("SELECT trade_id FROM " + trades + " WHERE trade_id IN ?", keys).size());
        requireEqual("rows found", IN_KEYS, rows(
            "SELECT account_seq FROM " + fills + " WHERE user_id = 1 AND bucket = 0 AND account_seq IN ?", keys)
            .size());
        return IN_KEYS + " partition keys, " + IN_KEYS + " clustering keys";
    }

    /** Tombstones come first, as in a partition whose oldest rows have expired. */
    String paging()
    {
        final String table = scratch.name("market_trades");
        final String partition = " WHERE instrument_id = 1 AND bucket = 0";
        final PreparedStatement delete = prepare("DELETE FROM " + table + partition + " AND trade_id = ?");
        final PreparedStatement insert =
            prepare("INSERT INTO " + table + " (instrument_id, bucket, trade_id) VALUES (1, 0, ?)");
        final int end = TOMBSTONES + PAGED_ROWS;
        for (int from = 0; from < end; from += ROWS_PER_REQUEST)
        {
            batch(from, from + ROWS_PER_REQUEST, (id) -> (id < TOMBSTONES ? delete : insert).bind(id));
        }
        final List<List<Long>> expected =
            new ArrayList<>(LongStream.range(TOMBSTONES, end).mapToObj(List::of).toList());
        for (final String order : List.of("ASC", "DESC"))
        {
            final List<List<Object>> found = rows("SELECT trade_id FROM " + table + partition + " ORDER BY trade_id " +
                order);
            requireEqual("rows in order " + order, PAGED_ROWS, found.size());
            require(expected.equals(found), "rows are not in order " + order);
            Collections.reverse(expected);
        }
        return PAGED_ROWS + " rows behind " + TOMBSTONES + " tombstones, in both directions";
    }

    String lightweightTransactions()
    {
        final String table = scratch.name("settlement_writer");
        final String claim = "UPDATE " + table + " SET epoch = 1, owner = ? WHERE id = 'main' IF epoch = null";
        final String update = "UPDATE " + table + " SET epoch = 2, owner = ? WHERE id = 'main' IF epoch = 1";
        requireEqual("first claim applied", true, isApplied(claim, "first"));
        requireEqual("second claim applied", false, isApplied(claim, "second"));
        requireEqual("UPDATE with the current epoch applied", true, isApplied(update, "third"));
        requireEqual("UPDATE with a stale epoch applied", false, isApplied(update, "fourth"));
        final Row row = PagedRowReader.one(session, SimpleStatement.newInstance(
            "SELECT owner FROM " + table + " WHERE id = 'main'").setConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL));
        requireEqual("owner in a serial read", "third", null == row ? null : row.getString(0));
        return "compare-and-set and serial read";
    }

    private boolean isApplied(final String statement, final String owner)
    {
        final Row row = PagedRowReader.one(session, SimpleStatement.newInstance(statement, owner));
        require(null != row, "no result for " + statement);
        return row.getBoolean("[applied]");
    }

    String retention()
    {
        RetentionValidator.require(session, scratch.name("schema_version"), configuration);
        final String table = scratch.name("fees");
        final long ttlSeconds = Math.max(TimeUnit.DAYS.toSeconds(1),
            Arrays.stream(RecordKind.values()).mapToLong(configuration::cqlRetentionSeconds).max().orElse(0));
        session.execute(prepare("INSERT INTO " + table + " (fee_group_id, instrument_id, event_seq) VALUES (1, 1, 1) " +
            "USING TIMESTAMP ? AND TTL ?").bind(BASE_MICROS, (int)ttlSeconds));
        final Row row = PagedRowReader.one(session, SimpleStatement.newInstance(
            "SELECT TTL(event_seq) FROM " + table + " WHERE fee_group_id = 1 AND instrument_id = 1"));
        require(null != row, "a row with a TTL of " + ttlSeconds + " s is gone at once");
        require(Math.abs(ttlSeconds - row.getInt(0)) < TTL_TOLERANCE_SECONDS,
            "a TTL of " + ttlSeconds + " s reads back as " + row.getInt(0) + " s: the store caps it, or clocks differ");
        return "a TTL of " + ttlSeconds + " s is kept";
    }

    private PreparedStatement prepare(final String statement)
    {
        return session.prepare(SimpleStatement.newInstance(statement).setIdempotent(true));
    }

    private void batch(final long from, final long until, final LongFunction<BatchableStatement<?>> statement)
    {
        session.execute(BatchStatement.newInstance(
            DefaultBatchType.UNLOGGED, LongStream.range(from, until).mapToObj(statement).toList()).setIdempotent(true));
    }

    private List<List<Object>> rows(final String query, final Object... values)
    {
        final List<List<Object>> rows = new ArrayList<>();
        for (final Row row : PagedRowReader.all(
            session, SimpleStatement.newInstance(query, values).setPageSize(PAGE_ROWS).setIdempotent(true)))
        {
            final List<Object> cells = new ArrayList<>();
            for (int i = 0; i < row.size(); i++)
            {
                cells.add(row.getObject(i));
            }
            rows.add(cells);
        }
        return rows;
    }
}
