-- The tables of cql.layout=compact. A bridge creates them only if it writes them. The rules of trading.cql apply.
-- docs/reference/compact-layout.md has their keys, and the format of the column data.

-- Every event, 128 to a row. The last row grows.
CREATE TABLE IF NOT EXISTS ${keyspace}.event_blocks (
  bucket bigint,
  block bigint,
  data blob,
  PRIMARY KEY ((bucket), block)
) WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 14};

-- An account's reports in one market and window.
CREATE TABLE IF NOT EXISTS ${keyspace}.account_pages (
  user_id bigint,
  bucket bigint,
  lane bigint,
  first_ns bigint,
  first_seq bigint,
  data blob,
  PRIMARY KEY ((user_id, bucket), lane, first_ns, first_seq)
) WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 14};

-- A market's trades in one window.
CREATE TABLE IF NOT EXISTS ${keyspace}.market_pages (
  instrument_id bigint,
  bucket bigint,
  first_trade_id bigint,
  data blob,
  PRIMARY KEY ((instrument_id, bucket), first_trade_id)
) WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 14};

-- The events of 64 order ids in one window.
CREATE TABLE IF NOT EXISTS ${keyspace}.order_pages (
  bucket bigint,
  first_seq bigint,
  data blob,
  PRIMARY KEY ((bucket), first_seq)
) WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 14};

-- Mutable: an order's latest partial fill and latest move, if they came after the window of its placement.
CREATE TABLE IF NOT EXISTS ${keyspace}.order_updates (
  bucket bigint,
  slot bigint,
  data blob,
  PRIMARY KEY ((bucket), slot)
);

-- The order lists of 1,024 order ids in one window.
CREATE TABLE IF NOT EXISTS ${keyspace}.list_pages (
  bucket bigint,
  first_seq bigint,
  data blob,
  PRIMARY KEY ((bucket), first_seq)
) WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 14};

-- Mutable: an index of the partitions of account_pages and market_pages, except their first.
CREATE TABLE IF NOT EXISTS ${keyspace}.page_buckets (
  owner_id bigint,
  era bigint,
  lane bigint,
  bucket bigint,
  data blob,
  PRIMARY KEY ((owner_id, era), lane, bucket)
) WITH compaction = {'class': 'LeveledCompactionStrategy'};

-- An index of client order ids and client list ids.
CREATE TABLE IF NOT EXISTS ${keyspace}.client_ids (
  level bigint,
  span bigint,
  shard bigint,
  first_seq bigint,
  data blob,
  PRIMARY KEY ((level, span, shard), first_seq)
) WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 14};

-- Transfers between accounts, and adjustments. amount is negative for a debit. month is in UTC, as yyyymm.
CREATE TABLE IF NOT EXISTS ${keyspace}.transfers (
  user_id bigint,
  month int,
  event_seq bigint,
  asset_id int,
  event_type text,
  transfer_id text,
  amount bigint,
  counterparty_user_id bigint,
  note text,
  created_at timestamp,
  PRIMARY KEY ((user_id, month), event_seq)
) WITH compaction = {'class': 'TimeWindowCompactionStrategy', 'compaction_window_unit': 'DAYS', 'compaction_window_size': 14};
