package io.lockstep.projection.compact;

import java.util.List;
import java.util.Locale;

/** The tables of blocks and pages. Each has key columns of type bigint, and the blob {@link #DATA}. */
public enum CompactTable
{
    /** Every event, in order. */
    EVENT_BLOCKS(1, "bucket", "block"),
    /** An account's reports in one market. */
    ACCOUNT_PAGES(2, "user_id", "bucket", "lane", "first_ns", "first_seq"),
    /** A market's trades. */
    MARKET_PAGES(2, "instrument_id", "bucket", "first_trade_id"),
    /** The events of a range of order ids. */
    ORDER_PAGES(1, "bucket", "first_seq"),
    /** An order's latest partial fill and latest move, if they came after the window of its placement. */
    ORDER_UPDATES(1, "bucket", "slot"),
    /** The order lists of a range of order ids. */
    LIST_PAGES(1, "bucket", "first_seq"),
    /** The non-empty partitions of account and market pages, except the first. */
    PAGE_BUCKETS(2, "owner_id", "era", "lane", "bucket"),
    /** See {@link ClientIdIndex}. */
    CLIENT_IDS(3, "level", "span", "shard", "first_seq");

    public static final String DATA = "data";

    private final int partitionKeyColumns;
    private final List<String> keyColumns;
    private final String cqlName = name().toLowerCase(Locale.ROOT);

    CompactTable(final int partitionKeyColumns, final String... keyColumns)
    {
        this.partitionKeyColumns = partitionKeyColumns;
        this.keyColumns = List.of(keyColumns);
    }

    public String cqlName()
    {
        return cqlName;
    }

    public int partitionKeyColumns()
    {
        return partitionKeyColumns;
    }

    public List<String> keyColumns()
    {
        return keyColumns;
    }

    /** Whether later events overwrite a row. */
    public boolean isMutable()
    {
        return EVENT_BLOCKS == this || ORDER_UPDATES == this || PAGE_BUCKETS == this;
    }
}
