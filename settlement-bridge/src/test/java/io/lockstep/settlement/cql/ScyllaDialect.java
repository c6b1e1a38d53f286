package io.lockstep.settlement.cql;

import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.ProtocolConstants.DataType;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.request.Batch;
import com.datastax.oss.protocol.internal.request.Execute;
import com.datastax.oss.protocol.internal.request.Prepare;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.result.ColumnSpec;
import com.datastax.oss.protocol.internal.response.result.DefaultRows;
import com.datastax.oss.protocol.internal.response.result.Prepared;
import com.datastax.oss.protocol.internal.response.result.RawType;
import com.datastax.oss.protocol.internal.response.result.Rows;
import com.datastax.oss.protocol.internal.response.result.RowsMetadata;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where ScyllaDB's answers differ from Cassandra's, as read in its source and documents.
 * ScyllaDialectTest compares them with a real server's. A test can add faults. Thread-safe.
 */
public final class ScyllaDialect
{
    private static final int MAX_IN_KEYS = 100;
    private static final long MAX_AHEAD_MS = TimeUnit.DAYS.toMillis(3);
    private static final Pattern CREATE_KEYSPACE = Pattern.compile("CREATE KEYSPACE (?:IF NOT EXISTS )?(\\w+) .*");
    private static final Pattern TABLETS = Pattern.compile("AND tablets\\s*=\\s*\\{[^}]*}");
    private static final Pattern CONDITIONAL = Pattern.compile("(?:INSERT INTO|UPDATE) (\\w+)\\..* IF .*");
    private static final Pattern TTL = Pattern.compile("TTL (\\d+)");
    /** ScyllaDB has no limit in 2038. Cassandra gets a TTL that it accepts. */
    private static final int MAX_UPSTREAM_TTL_SECONDS = (int)(Integer.MAX_VALUE - 86_400 -
        TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()));

    private final Release release;
    private final Map<ByteBuffer, String> prepared = new ConcurrentHashMap<>();
    private final Set<String> tabletKeyspaces = ConcurrentHashMap.newKeySet();
    private final Map<Pattern, UnaryOperator<Message>> faults = new ConcurrentHashMap<>();
    private final Queue<String> queries = new ConcurrentLinkedQueue<>();

    /** Releases that differ in their keyspaces. All have tablets enabled, as the shipped scylla.yaml has. */
    public enum Release
    {
        /** Tablets are the default for NetworkTopologyStrategy, and have no lightweight transactions. */
        V2025_3,
        /** Tablets are the default for every strategy, and SimpleStrategy cannot have them. */
        V2026_2,
        /** The same with {@code tablets_mode_for_new_keyspaces: enforced}. */
        V2026_2_ENFORCED
    }

    /** A request to forward with an edit of its response, or a response to send at once. */
    record Action(Message message, UnaryOperator<Message> responseEdit)
    {
    }

    public ScyllaDialect(final Release release)
    {
        this.release = release;
    }

    /** The text of each unprepared statement so far, in order. */
    public List<String> queries()
    {
        return List.copyOf(queries);
    }

    /** Cassandra runs statements that contain the regex, but the client gets this error. */
    public void failAfterRunning(final String regex, final int errorCode, final String message)
    {
        faults.put(Pattern.compile(regex), (response) -> new Error(errorCode, message));
    }

    /** Each page of statements that contain the regex loses its first row. */
    public void loseRows(final String regex)
    {
        editRows(regex, Queue::poll);
    }

    /** The first cell of each page of statements that contain the regex gets this value. */
    public void replaceFirstCell(final String regex, final byte... value)
    {
        editRows(regex, (data) -> data.stream().limit(1).forEach((row) -> row.set(0, ByteBuffer.wrap(value))));
    }

    private void editRows(final String regex, final Consumer<Queue<List<ByteBuffer>>> edit)
    {
        faults.put(Pattern.compile(regex), (response) ->
        {
            if (!(response instanceof Rows rows))
            {
                return response;
            }
            final Queue<List<ByteBuffer>> data = new ArrayDeque<>();
            rows.getData().forEach((row) -> data.add(new ArrayList<>(row)));
            edit.accept(data);
            return ScyllaPaging.page(rows, data, rows.getMetadata().pagingState);
        });
    }

    public void clearFaults()
    {
        faults.clear();
    }

    Action onRequest(final Message request)
    {
        if (request instanceof Prepare prepare)
        {
            return new Action(request, (response) ->
            {
                if (response instanceof Prepared statement)
                {
                    prepared.put(ByteBuffer.wrap(statement.preparedQueryId), prepare.cqlQuery);
                }
                return response;
            });
        }
        if (request instanceof Query query)
        {
            queries.add(query.query);
            return statement(query.query, query.options, (options) -> new Query(forCassandra(query.query), options));
        }
        if (request instanceof Execute execute)
        {
            return statement(
                text(execute.queryId), execute.options, (options) -> new Execute(execute.queryId, options));
        }
        return request instanceof Batch batch ? batch(batch) : new Action(request, UnaryOperator.identity());
    }

    private String text(final Object queryOrId)
    {
        return queryOrId instanceof byte[] id ? prepared.getOrDefault(ByteBuffer.wrap(id), "") : (String)queryOrId;
    }

    private Action batch(final Batch batch)
    {
        for (int i = 0; i < batch.values.size(); i++)
        {
            final Error error = checkValues(text(batch.queriesOrIds.get(i)), batch.values.get(i));
            if (null != error)
            {
                return new Action(error, null);
            }
        }
        return new Action(batch, (response) -> withFaults("BATCH " + text(batch.queriesOrIds.get(0)), response));
    }

    private Action statement(
        final String text, final QueryOptions options, final Function<QueryOptions, Message> request)
    {
        final Error invalid = checkText(text);
        final Error error = null != invalid ? invalid : checkValues(text, options.positionalValues);
        if (null != error)
        {
            return new Action(error, null);
        }
        // The driver's own queries of system tables have no bind marker.
        if (text.startsWith("SELECT") && options.pageSize > 0 && (!text.contains("FROM system") || text.contains("?")))
        {
            final ScyllaPaging paging = ScyllaPaging.of(options.pagingState);
            return new Action(
                request.apply(paging.request(options)), (response) -> withFaults(text, paging.response(response)));
        }
        return new Action(request.apply(options), (response) -> withFaults(text, reshape(text, response)));
    }

    private Message withFaults(final String text, final Message response)
    {
        return faults.entrySet().stream().filter((fault) -> fault.getKey().matcher(text).find()).findFirst()
            .map((fault) -> fault.getValue().apply(response)).orElse(response);
    }

    private Error checkText(final String text)
    {
        final Matcher keyspace = CREATE_KEYSPACE.matcher(text);
        final Matcher conditional = CONDITIONAL.matcher(text);
        if (keyspace.matches())
        {
            return checkKeyspace(keyspace.group(1), text);
        }
        if (Release.V2025_3 == release && conditional.matches() && tabletKeyspaces.contains(conditional.group(1)))
        {
            return new Error(ErrorCode.INVALID, "LWT is not yet supported with tablets");
        }
        if (text.contains("system.peers_v2"))
        {
            return new Error(ErrorCode.INVALID, "unconfigured table peers_v2");
        }
        if (text.contains("system_views."))
        {
            return new Error(ErrorCode.INVALID, "Keyspace system_views does not exist");
        }
        if (text.matches("(?s)ALTER TABLE .*IF (NOT )?EXISTS.*"))
        {
            return new Error(ErrorCode.SYNTAX_ERROR, "line 1: no viable alternative");
        }
        if (text.matches("(?s).* memtable\\s*=.*"))
        {
            return new Error(ErrorCode.SYNTAX_ERROR, "Unknown property 'memtable'");
        }
        if (text.contains("UnifiedCompactionStrategy") || text.matches("(?s).*compression\\s*=\\s*\\{\\s*'class'.*"))
        {
            return new Error(ErrorCode.CONFIG_ERROR, "unknown compaction strategy or compression option");
        }
        return null;
    }

    private Error checkKeyspace(final String name, final String text)
    {
        final boolean isDisabled = text.matches(".*tablets\\s*=\\s*\\{\\s*'enabled'\\s*:\\s*false.*");
        final boolean isSimple = text.contains("SimpleStrategy");
        if (isDisabled && Release.V2026_2_ENFORCED == release)
        {
            return new Error(ErrorCode.CONFIG_ERROR, "Cannot disable tablets for keyspace since tablets are enforced");
        }
        if (!isDisabled && isSimple && Release.V2025_3 != release)
        {
            return new Error(ErrorCode.CONFIG_ERROR, "SimpleStrategy doesn't support tablet replication");
        }
        if (!isDisabled && !isSimple)
        {
            tabletKeyspaces.add(name);
        }
        return null;
    }

    /** Also lowers a bound TTL in place. */
    private static Error checkValues(final String text, final List<ByteBuffer> values)
    {
        int marker = -1;
        for (int i = 0; i < values.size() && (marker = text.indexOf('?', marker + 1)) >= 0; i++)
        {
            final ByteBuffer value = values.get(i);
            if (text.startsWith("IN ", marker - 3) && value.getInt(value.position()) > MAX_IN_KEYS)
            {
                return new Error(ErrorCode.SERVER_ERROR, "size of IN list is greater than maximum 100");
            }
            if (text.startsWith("TIMESTAMP ", marker - 10) && value.getLong(value.position()) >
                TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis() + MAX_AHEAD_MS))
            {
                return new Error(ErrorCode.INVALID, "Cannot provide a timestamp more than 3 days into the future");
            }
            if (text.startsWith("TTL ", marker - 4))
            {
                value.putInt(value.position(), Math.min(value.getInt(value.position()), MAX_UPSTREAM_TTL_SECONDS));
            }
        }
        return null;
    }

    private static String forCassandra(final String text)
    {
        // The proxy imitates tablets also in front of a real ScyllaDB, which may be of another release.
        final String vnodes =
            ScyllaCommand.isSet() && CREATE_KEYSPACE.matcher(text).matches() ? " AND tablets={'enabled':false}" : "";
        return TTL.matcher(TABLETS.matcher(text).replaceAll("").replace("scylla_keyspaces", "keyspaces")
            .replaceAll("tombstone_gc = .*", "comment = ''") + vnodes)
            .replaceAll((ttl) -> "TTL " + Math.min(Long.parseLong(ttl.group(1)), MAX_UPSTREAM_TTL_SECONDS));
    }

    private Message reshape(final String text, final Message response)
    {
        if (!(response instanceof Rows rows))
        {
            return response;
        }
        if (text.startsWith("SELECT * FROM system.local"))
        {
            return withText(withText(rows, "release_version", "3.0.8"), "supported_features",
                Release.V2025_3 == release ? "LWT,TABLETS" : "LWT,LWT_WITH_TABLETS,TABLETS");
        }
        if (text.contains("scylla_keyspaces") && !rows.getData().isEmpty())
        {
            return withText(rows, "initial_tablets", tabletKeyspaces.contains(text.split("'")[1]) ? "0" : null);
        }
        // A conditional statement returns the old row even when it is applied. Here one null column stands for that.
        return CONDITIONAL.matcher(text).matches() && 1 == rows.getMetadata().columnSpecs.size() ?
            withText(rows, "owner", null) : response;
    }

    /** Sets a text column of a result with one row, adding the column when it is missing. */
    private static Rows withText(final Rows rows, final String name, final String value)
    {
        final List<ColumnSpec> columns = new ArrayList<>(rows.getMetadata().columnSpecs);
        final List<ByteBuffer> cells = new ArrayList<>(rows.getData().element());
        if (columns.stream().noneMatch((column) -> name.equals(column.name)))
        {
            columns.add(new ColumnSpec(columns.get(0).ksName, columns.get(0).tableName, name, columns.size(),
                RawType.PRIMITIVES.get(DataType.VARCHAR)));
            cells.add(null);
        }
        cells.set(columns.stream().map((column) -> column.name).toList().indexOf(name),
            null == value ? null : StandardCharsets.UTF_8.encode(value));
        return new DefaultRows(new RowsMetadata(columns, null, null, null), new ArrayDeque<>(List.of(cells)));
    }
}
