package io.lockstep.settlement.cql;

import io.lockstep.projection.compact.CompactTable;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.settlement.sink.RecordKind;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.TableGroup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The tables that events are written to, with their columns in the order of the schema. A test compares the two. */
public enum Table
{
    /** One row per asset. */
    ASSETS(1, 1, "asset_id:int code:text scale:int event_seq:bigint"),
    /** One mutable row per instrument. */
    INSTRUMENTS(1, 1, "instrument_id:int symbol:text base_asset_id:int quote_asset_id:int price_scale:int " +
        "quantity_scale:int tick_size:bigint lot_size:bigint min_quantity:bigint max_quantity:bigint " +
        "maker_fee_ppm:int taker_fee_ppm:int status:text event_seq:bigint updated_at:timestamp"),
    /** One mutable row per account. */
    ACCOUNTS(1, 1, "user_id:bigint fee_group_id:int status:text event_seq:bigint created_at:timestamp " +
        "updated_at:timestamp"),
    /** One mutable row per fee group and instrument. */
    FEES(1, 2, "fee_group_id:int instrument_id:int maker_fee_ppm:int taker_fee_ppm:int event_seq:bigint " +
        "updated_at:timestamp"),
    /** One row per restore that skipped trade ids. */
    TRADE_ID_GAPS(1, 2, "id:int next_trade_id:bigint last_trade_id:bigint event_seq:bigint"),
    /** One row per trade. */
    SETTLED_TRADES(1, 1, "trade_id:bigint output_sequence:bigint match_seq:bigint instrument_id:int " +
        "buy_order_id:bigint sell_order_id:bigint buyer_user_id:bigint seller_user_id:bigint taker_side:text " +
        "price:bigint quantity:bigint base_amount:bigint quote_amount:bigint base_asset_id:int quote_asset_id:int " +
        "buyer_fee:bigint seller_fee:bigint buyer_refund:bigint seller_refund:bigint " +
        "buyer_base_version:bigint buyer_quote_version:bigint seller_base_version:bigint " +
        "seller_quote_version:bigint buyer_base_balance_after:bigint buyer_quote_balance_after:bigint " +
        "seller_base_balance_after:bigint seller_quote_balance_after:bigint settled_at:timestamp trade_date:int " +
        "auction:boolean chain_hash:text"),
    /** Two rows per trade: the buyer's and the seller's. */
    USER_TRADES(2, 3, "user_id:bigint bucket:bigint account_seq:bigint trade_id:bigint output_sequence:bigint " +
        "instrument_id:int role:int is_maker:boolean order_id:bigint counterparty_user_id:bigint " +
        "counterparty_order_id:bigint price:bigint quantity:bigint quote_amount:bigint fee:bigint fee_asset_id:int " +
        "auction:boolean settled_at:timestamp"),
    /** One row per balance leg. */
    BALANCE_LEDGER(3, 4, "user_id:bigint asset_id:int bucket:bigint version:bigint event_seq:bigint leg:int " +
        "event_type:text ref_id:text delta_avail:bigint delta_frozen:bigint avail:bigint frozen:bigint " +
        "counterparty_user_id:bigint note:text created_at:timestamp"),
    /** One mutable row per account and asset. */
    BALANCES(1, 2, "user_id:bigint asset_id:int avail:bigint frozen:bigint version:bigint event_seq:bigint " +
        "updated_at:timestamp"),
    /** One row per order event other than a fill; two for a cancel-replace. */
    ORDER_HISTORY(2, 4, "user_id:bigint bucket:bigint account_seq:bigint order_id:bigint event_seq:bigint " +
        "event_type:text client_order_id:text instrument_id:int side:text order_type:text time_in_force:text " +
        "price:bigint quantity:bigint quote_quantity:bigint stop_price:bigint display_quantity:bigint " +
        "expire_at:timestamp status:text close_reason:text last_price:bigint " +
        "reduced_quantity:bigint cum_quantity:bigint cum_quote_amount:bigint leaves_quantity:bigint " +
        "replaces_order_id:bigint replaced_by_order_id:bigint created_at:timestamp"),
    /** One mutable row per order. */
    ORDERS(1, 1, "order_id:bigint user_id:bigint client_order_id:text instrument_id:int side:text order_type:text " +
        "time_in_force:text price:bigint quantity:bigint quote_quantity:bigint stop_price:bigint " +
        "display_quantity:bigint expire_at:timestamp hold_asset_id:int hold_amount:bigint status:text " +
        "close_reason:text cum_quantity:bigint cum_quote_amount:bigint leaves_quantity:bigint " +
        "replaces_order_id:bigint replaced_by_order_id:bigint event_seq:bigint created_at:timestamp " +
        "triggered_at:timestamp updated_at:timestamp self_trade_prevention:text pending_trailing_delta:int " +
        "expire_at_ns:bigint created_at_ns:bigint triggered_at_ns:bigint updated_at_ns:bigint " +
        "strategy_id:bigint strategy_type:int peg_price_type:text peg_offset:int exact_close_reason:text " +
        "prevented_match_id:bigint decremented:boolean memo:blob" +
        OrderField.IN_STORE.stream()
        .map((field) -> " " + field.column + (field.isLong() ? ":bigint" : ":int")).collect(Collectors.joining())),
    /** One row per reduction of an order by self-trade prevention. */
    ORDER_DECREMENTS(1, 2, "order_id:bigint event_seq:bigint quantity:bigint"),
    /** One row per order list. */
    ORDER_LISTS(1, 1, "order_list_id:bigint user_id:bigint client_list_id:text instrument_id:int " +
        "contingency_type:text order_count:int event_seq:bigint created_at:timestamp"),
    /** One row per trade, partitioned by market. */
    MARKET_TRADES(2, 3, "instrument_id:int bucket:bigint trade_id:bigint event_seq:bigint price:bigint " +
        "quantity:bigint quote_amount:bigint buyer_is_maker:boolean taker_order_id:bigint settled_at:timestamp"),
    /** One row per deposit or withdrawal. */
    MONEY_MOVEMENTS(2, 3, "user_id:bigint bucket:bigint event_seq:bigint asset_id:int event_type:text " +
        "transfer_id:text amount:bigint created_at:timestamp"),
    /** One row per held withdrawal that was settled or released. */
    WITHDRAWAL_ENDS(2, 3, "user_id:bigint transfer_id:text event_seq:bigint event_type:text created_at:timestamp"),
    /** One mutable row per account, client order id and market. */
    ORDERS_BY_CLIENT_ID(2, 3, "user_id:bigint client_order_id:text instrument_id:int order_id:bigint " +
        "event_seq:bigint"),
    /** One row per audited event, and one more for the account that it concerns. */
    AUDIT_EVENTS(2, 3, "user_id:bigint bucket:bigint event_seq:bigint command_seq:bigint event:blob " +
        "created_at:timestamp"),
    /** One row per rejected command of an account. */
    REJECTED_COMMANDS(2, 3, "user_id:bigint bucket:bigint event_seq:bigint command:text code:text " +
        "instrument_id:int asset_id:int order_id:bigint request_id:text created_at:timestamp side:text " +
        "order_type:text price:bigint stop_price:bigint quantity:bigint quote_quantity:bigint"),
    /** An index of the non-empty partitions of bucketed tables. */
    FILLED_BUCKETS(3, 4, "of_table:text owner_id:bigint era:bigint bucket:bigint"),
    /** Trade aggregates by market and interval. */
    CANDLES(3, 4, "instrument_id:int length:text month:int open_at:timestamp open:bigint high:bigint low:bigint " +
        "close:bigint quantity:varint quote_amount:varint taker_buy_quantity:varint " +
        "taker_buy_quote_amount:varint trades:bigint first_trade_id:bigint last_trade_id:bigint event_seq:bigint"),
    /** Trade aggregates by market, day and bucket of market_trades. */
    TRADE_DAYS(2, 3, "instrument_id:int day:int bucket:bigint trades:bigint first_trade_id:bigint " +
        "last_trade_id:bigint event_seq:bigint"),
    /** Order and trade aggregates by account, day and market. */
    ACCOUNT_STATISTICS(2, 4, "user_id:bigint month:int day:int instrument_id:int orders:bigint " +
        "canceled_orders:bigint trades:bigint maker_trades:bigint bought_quantity:varint " +
        "bought_quote_amount:varint base_fees:varint sold_quantity:varint sold_quote_amount:varint " +
        "quote_fees:varint event_seq:bigint"),
    /** One mutable row per deposit or withdrawal, with its current state. */
    DEPOSITS_AND_WITHDRAWALS(2, 3, "user_id:bigint month:int event_seq:bigint kind:text state:text asset_id:int " +
        "amount:bigint transfer_id:text created_at:timestamp ended_seq:bigint ended_at:timestamp"),
    /** One row per withdrawal hold. */
    WITHDRAWAL_HOLDS(2, 3, "user_id:bigint transfer_id:text event_seq:bigint month:int"),
    /** One mutable coverage row per table group; see {@link CoverageTracker}. */
    HISTORY_PROGRESS(1, 1, "id:text since_seq:bigint since_at:timestamp event_seq:bigint"),
    /** One row per trailing stop. */
    TRAILING_STOPS(1, 1, "order_id:bigint user_id:bigint instrument_id:int trailing_delta:int from_price:bigint " +
        "event_seq:bigint updated_at:timestamp updated_at_ns:bigint"),
    /** The sink's positions, one mutable row each. */
    SETTLEMENT_PROGRESS(1, 1, "id:text chain_id:text event_seq:bigint position:bigint chain_hash:text " +
        "nodes:text updated_at:timestamp"),
    EVENT_BLOCKS(CompactTable.EVENT_BLOCKS),
    ACCOUNT_PAGES(CompactTable.ACCOUNT_PAGES),
    MARKET_PAGES(CompactTable.MARKET_PAGES),
    ORDER_PAGES(CompactTable.ORDER_PAGES),
    ORDER_UPDATES(CompactTable.ORDER_UPDATES),
    LIST_PAGES(CompactTable.LIST_PAGES),
    PAGE_BUCKETS(CompactTable.PAGE_BUCKETS),
    CLIENT_IDS(CompactTable.CLIENT_IDS),
    /** In the compact layout, one row per adjustment and per side of a transfer. */
    TRANSFERS(2, 3, "user_id:bigint month:int event_seq:bigint asset_id:int event_type:text transfer_id:text " +
        "amount:bigint counterparty_user_id:bigint note:text created_at:timestamp");

    private final int partitionKeyColumns;
    private final int primaryKeyColumns;
    private final List<String> columns = new ArrayList<>();
    private final List<String> types = new ArrayList<>();
    private final Map<String, Integer> indexes = new HashMap<>();

    Table(final CompactTable table)
    {
        this(table.partitionKeyColumns(), table.keyColumns().size(),
            String.join(":bigint ", table.keyColumns()) + ":bigint " + CompactTable.DATA + ":blob");
    }

    Table(final int partitionKeyColumns, final int primaryKeyColumns, final String definition)
    {
        this.partitionKeyColumns = partitionKeyColumns;
        this.primaryKeyColumns = primaryKeyColumns;
        for (final String column : definition.split(" "))
        {
            // Interned, so that each cell's look-up by a literal name and its switch on the type compare no characters.
            final String[] parts = Arrays.stream(column.split(":")).map(String::intern).toArray(String[]::new);
            indexes.put(parts[0], columns.size());
            columns.add(parts[0]);
            types.add(parts[1]);
        }
    }

    public static Table of(final CompactTable table)
    {
        return valueOf(table.name());
    }

    /** Returns the tables that a bridge with this configuration creates. */
    public static Set<Table> inSchemaOf(final SettlementConfiguration configuration)
    {
        final Set<Table> tables = EnumSet.allOf(Table.class);
        if (configuration.cqlOmittedGroups().contains(TableGroup.COMPACT))
        {
            tables.removeIf((table) -> TableGroup.COMPACT == table.group());
        }
        return tables;
    }

    public String cqlName()
    {
        return name().toLowerCase(java.util.Locale.ROOT);
    }

    /** Returns the retention class of the table's rows. */
    public RecordKind kind()
    {
        return switch (this)
        {
            case SETTLED_TRADES, USER_TRADES, MARKET_TRADES, TRADE_DAYS, ORDER_HISTORY, ORDERS, ORDER_LISTS,
                ORDERS_BY_CLIENT_ID, ORDER_DECREMENTS, TRAILING_STOPS, REJECTED_COMMANDS, ACCOUNT_PAGES, MARKET_PAGES,
                ORDER_PAGES, ORDER_UPDATES, LIST_PAGES, PAGE_BUCKETS, CLIENT_IDS -> RecordKind.TRADING;
            case BALANCE_LEDGER, MONEY_MOVEMENTS, WITHDRAWAL_ENDS, DEPOSITS_AND_WITHDRAWALS, WITHDRAWAL_HOLDS,
                AUDIT_EVENTS, EVENT_BLOCKS, TRANSFERS -> RecordKind.MONEY;
            case CANDLES, ACCOUNT_STATISTICS -> RecordKind.STATISTICS;
            case ASSETS, INSTRUMENTS, ACCOUNTS, FEES, TRADE_ID_GAPS, BALANCES, FILLED_BUCKETS, HISTORY_PROGRESS,
                SETTLEMENT_PROGRESS -> RecordKind.STATE;
        };
    }

    /** Returns the group with which the table is written or omitted. */
    public TableGroup group()
    {
        return switch (this)
        {
            case SETTLED_TRADES, BALANCES -> TableGroup.TRADES;
            case ASSETS, INSTRUMENTS, ACCOUNTS, FEES, TRADE_ID_GAPS, HISTORY_PROGRESS, SETTLEMENT_PROGRESS ->
                TableGroup.REFERENCE;
            case BALANCE_LEDGER -> TableGroup.LEDGER;
            case ORDERS, ORDER_HISTORY, USER_TRADES, ORDER_LISTS, TRAILING_STOPS, MARKET_TRADES, ORDERS_BY_CLIENT_ID,
                ORDER_DECREMENTS -> TableGroup.ORDERS;
            // A row of filled_buckets is written with the table that it names.
            case MONEY_MOVEMENTS, WITHDRAWAL_ENDS, AUDIT_EVENTS, REJECTED_COMMANDS, FILLED_BUCKETS ->
                TableGroup.RECORDS;
            case CANDLES, TRADE_DAYS, ACCOUNT_STATISTICS, DEPOSITS_AND_WITHDRAWALS, WITHDRAWAL_HOLDS ->
                TableGroup.STATISTICS;
            case EVENT_BLOCKS, ACCOUNT_PAGES, MARKET_PAGES, ORDER_PAGES, ORDER_UPDATES, LIST_PAGES, PAGE_BUCKETS,
                CLIENT_IDS, TRANSFERS -> TableGroup.COMPACT;
        };
    }

    public List<String> columns()
    {
        return columns;
    }

    public List<String> types()
    {
        return types;
    }

    /** Returns the number of leading columns that form the partition key. */
    public int partitionKeyColumns()
    {
        return partitionKeyColumns;
    }

    /** Returns the number of leading columns that form the primary key, including the partition key. */
    public int primaryKeyColumns()
    {
        return primaryKeyColumns;
    }

    public int indexOf(final String column)
    {
        final Integer index = indexes.get(column);
        if (null == index)
        {
            throw new IllegalArgumentException(cqlName() + " has no column " + column);
        }
        return index;
    }

    /** Returns an INSERT. Its parameters are the given columns, the write timestamp and, if rows expire, the TTL. */
    String insert(final String keyspace, final boolean expires, final int[] wanted)
    {
        final List<String> names = Arrays.stream(wanted).mapToObj(columns::get).toList();
        return "INSERT INTO " + keyspace + "." + cqlName() + " (" + String.join(", ", names) + ") VALUES (" +
            "?, ".repeat(names.size() - 1) + "?) USING TIMESTAMP ?" + (expires ? " AND TTL ?" : "");
    }
}
