package io.lockstep.settings;

import java.util.Arrays;
import java.util.List;

import static io.lockstep.settings.Defaults.V0_7;
import static io.lockstep.settings.Defaults.V0_8;

/**
 * Every default that a release has changed in a way that a program could notice. The processes' settings, their metric,
 * {@code lockstep status} and the manual's table all come from this list.
 */
public enum ChangedDefault
{
    STRICT_STAFF_KEYS("api.keys.strict.staff", "gateway", V0_7, "false", "true",
        "admin create-key makes staff keys whose signatures are valid on any route",
        "A script that uses a new staff key must make route signatures"),
    EXECUTION_IDS("execution.ids", "gateway", V0_7, "event", "report",
        "two reports can share an execution id",
        "Past ids change too. A program that needs the event's number must subtract 10^14 and halve"),
    FIX_ORDER_ID("fix.replace.keeps.order.id", "gateway", V0_7, "false", "true",
        "a FIX replacement gets a new OrderID",
        "An engine must expect one OrderID for a chain, from feature level 8 on. " +
        "SBE and HTTP's lists of trades need the ids in ExecID"),
    FIX_SHARED_LOGON("fix.logon.shared", "gateway", V0_7, "true", "false",
        "one signed FIX Logon opens a session of each kind",
        "An engine must sign other values for each of its sessions"),
    FIX_CONTRADICTIONS("fix.contradictions", "gateway", V0_8, "ignore", "reject",
        "a FIX order is accepted although its Account or Currency is wrong",
        "An engine must send its own account id and the symbol's currency, or omit them"),
    READY_WHILE_LAGGING("ready.while.lagging", "gateway", V0_8, "false", "true",
        "under overload a load balancer drops all gateways together, and no customer can cancel",
        "A ready gateway may answer queries with `-1001`. Release 0.7.0 rejects the key"),
    HISTORY_BACKFILL("history.backfill", "gateway", V0_8, "all", "day",
        "a new gateway reads every event since the genesis",
        "A new gateway has earlier orders, fills and candles only from the CQL store. Release 0.7.0 rejects the key"),
    KAFKA_COMPRESSION("kafka.compression", "bridge", V0_8, "gzip", "lz4",
        "compression takes most of the Kafka sink's time, and limits its rate",
        "Each consumer needs a client that reads lz4. The topics grow faster"),
    CQL_LAYOUT("cql.layout", "bridge", V0_8, "wide", "compact",
        "a trade takes 27 rows, which limits the rate of settlement",
        "Your own queries of the order and ledger tables need `cql.tables.keep`. " +
        "Follow [the steps](stores.md#layouts). Release 0.7.0 rejects the key"),
    JOURNAL_LIMIT("journal.max.bytes", "bridge", V0_8, "1099511627776", "8589934592",
        "a backlog can take almost all of the journal's disk",
        "After a restore, the record of lost changes needs another source for evicted events. " +
        "Release 0.7.0 rejects the key"),
    REALIGN("realign.from", "bridge", V0_8, "first", "fork",
        "after a restore, the topics and the wide tables are refilled from the first event",
        "Each consumer must accept topics that [begin at the fork](recovery.md#the-stores). " +
        "Release 0.7.0 rejects the key, and such topics"),
    CURRENT_FIRST("cql.fill.current.first", "bridge", V0_8, "false", "true",
        "an empty or rebuilt CQL store gets current balances and new trades last",
        "Until the fill arrives, such a balance has an old `event_seq`, or none. Release 0.7.0 rejects the key"),
    VERIFY_SCAN("verify.scans.tables", "bridge", V0_8, "true", "false",
        "each verify scans all tables, so it takes longer as they grow",
        "A run from a checkpoint finds surplus rows only with `--surplus`. Release 0.7.0 rejects the key"),
    PAYOUT_FENCE("fence.payouts", "standby", V0_7, "false", "true",
        "without the payout fence, two sites can both pay a withdrawal",
        "A standby that has a copy already needs `admin set-fence`. Withdrawals then stop while it is down"),
    FEATURE_LEVEL("feature.level", "", V0_7, "7", "latest",
        "a lower level has weaker guarantees; below 8, one ADMIN key gets around the second person",
        "Run `admin feature-level`. It cannot be undone"),
    FILL_LIMIT("fill.limit", "", V0_7, "none", "500",
        "one order can stall all markets with its fills",
        "Run `admin set-fill-limit`. The rest of an order expires at the limit"),
    MESSAGE_LIMIT("message.limit", "", V0_8, "none", "5000",
        "one SBE key can fill the log, and slow down all other customers",
        "Run `admin set-message-limit`. A program that ignores the limit gets `BUSY`, and is then disconnected"),
    ROUTE_SIGNATURES("staff.route.signatures", "", V0_7, "optional", "required",
        "a staff key's captured request is valid on another route",
        "Replace each such key with one of `admin create-key --require-route-signature true`"),
    EXAMPLE_TRADERS("example.traders", "", V0_7, "present", "absent",
        "the example keys can trade for the accounts 1001 and 1002",
        "Delete `trader-1001` and `trader-1002` from the principals file, and restart each node"),
    OPERATIONS_KEY("operations.key", "", V0_7, "admin", "cashier",
        "the bridge holds the administrator's key",
        "Point the bridge's `operations.key.file` to `cashier.key`"),
    BACKGROUND_HISTORY("history.in.background", "node", V0_8, "false", "true",
        "a replaced node joins only after it has copied all events",
        "A script that replaces nodes one by one must wait until `missingHistoryBytes` is 0. " +
        "Release 0.7.0 rejects the key"),
    BACKGROUND_SEED("seed.history.in.background", "standby", V0_8, "false", "true",
        "a new standby can be promoted only after it has copied all events",
        "A ready standby may still lack older events. Release 0.7.0 rejects the key"),
    EVENT_ARCHIVE("event.archive", "", V0_8, "none", "a folder",
        "the events fill the nodes' disks, or their retention deletes the only copy",
        "[Set one up](archive.md#set-it-up)"),
    ARCHIVE_COMPRESSION("events.archive.compress", "node", V0_8, "false", "true",
        "the event archive takes several times the space",
        "Upgrade every reader of the archive, also your own `EventTail`. " +
        "Release 0.7.0 rejects the key, and cannot read the compressed files"),
    PEER_LOG("log.keep.for.peers.mb", "node", V0_8, "0", "16384",
        "a node that stays down stops the purge of the log, until the others' disks are full",
        "A node that needs more log cannot help to elect a leader until it has rebuilt itself. " +
        "Release 0.7.0 rejects the key"),
    INCREMENTAL_BACKUPS("backup.incremental", "node", V0_8, "false", "true",
        "each backup in a local folder is a full copy of all events",
        "Kept backups share files, so copy them to a second place. Release 0.7.0 rejects the key"),
    CLUSTER_CREATION("start.creates.cluster", "node", V0_8, "true", "false",
        "nodes that have all lost their disks form an empty cluster",
        "Release 0.7.0 rejects the key, so set it by hand only after the last chance of a rollback"),
    FILE_TRADER_SESSIONS("sessions.count.file.traders", "node", V0_8, "false", "true",
        "traders of the principals file can take the sessions that gateways and staff need",
        "Raise `sessions.max` first if all traders together need more than 80 sessions. Release 0.7.0 rejects the key"),
    DISK_RESERVE("disk.reserve.percent", "node", V0_8, "0", "5",
        "all nodes exit together when their disks are full, and no customer can cancel",
        "New orders get `BUSY` while only the reserve is free. It needs feature level 9. " +
        "Release 0.7.0 rejects the key");

    private final String key;
    private final String process;
    private final Defaults since;
    private final String oldValue;
    private final String newValue;
    private final String risk;
    private final String advice;

    ChangedDefault(
        final String key,
        final String process,
        final Defaults since,
        final String oldValue,
        final String newValue,
        final String risk,
        final String advice)
    {
        this.key = key;
        this.process = process;
        this.since = since;
        this.oldValue = oldValue;
        this.newValue = newValue;
        this.risk = risk;
        this.advice = advice;
    }

    /** The configuration keys that follow {@link Defaults#KEY}. The others are decided when an exchange is set up. */
    public static List<ChangedDefault> keys()
    {
        return Arrays.stream(values()).filter((change) -> !change.process.isEmpty()).toList();
    }

    public String key()
    {
        return key;
    }

    /** For one of {@link #keys}, the kind of process that has it, such as {@code gateway}; otherwise empty. */
    public String process()
    {
        return process;
    }

    public Defaults since()
    {
        return since;
    }

    /** The value in a configuration that has neither this key nor {@link Defaults#KEY}. */
    public String oldValue()
    {
        return oldValue;
    }

    public String newValue()
    {
        return newValue;
    }

    public String valueIn(final Defaults defaults)
    {
        return defaults.has(this) ? newValue : oldValue;
    }

    /** What the old value allows, as a clause. */
    public String risk()
    {
        return risk;
    }

    /** How to move an existing exchange to the new value, or what to check first. It is Markdown. */
    public String advice()
    {
        return advice;
    }
}
