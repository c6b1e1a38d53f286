package io.lockstep.settlement.cql;

import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.result.DefaultRows;
import com.datastax.oss.protocol.internal.response.result.Rows;
import com.datastax.oss.protocol.internal.response.result.RowsMetadata;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Imitates ScyllaDB's worst-case paging: a result starts with two empty pages, its other pages are short, and an empty
 * page follows each.
 *
 * @param emptyPages to send before the next rows.
 * @param upstream Cassandra's paging state; null at the start.
 */
record ScyllaPaging(int emptyPages, ByteBuffer upstream)
{
    private static final int MAX_PAGE_ROWS = 97;

    static ScyllaPaging of(final ByteBuffer state)
    {
        return null == state ? new ScyllaPaging(2, null) : new ScyllaPaging(
            state.get(state.position()),
            1 == state.remaining() ? null : state.duplicate().position(state.position() + 1).slice());
    }

    private ByteBuffer encode()
    {
        final ByteBuffer rest = null == upstream ? ByteBuffer.allocate(0) : upstream.duplicate();
        return ByteBuffer.allocate(1 + rest.remaining()).put((byte)emptyPages).put(rest).flip();
    }

    /** An empty page still needs Cassandra's metadata and its errors, so it costs a request for one row. */
    QueryOptions request(final QueryOptions options)
    {
        return new QueryOptions(
            options.consistency, options.positionalValues, options.namedValues, options.skipMetadata,
            emptyPages > 0 ? 1 : Math.min(options.pageSize, MAX_PAGE_ROWS), upstream, options.serialConsistency,
            options.defaultTimestamp, options.keyspace, options.nowInSeconds);
    }

    Message response(final Message response)
    {
        if (!(response instanceof Rows rows))
        {
            return response;
        }
        if (emptyPages > 0)
        {
            return page(rows, new ArrayDeque<>(), new ScyllaPaging(emptyPages - 1, upstream).encode());
        }
        final ByteBuffer next = rows.getMetadata().pagingState;
        return page(rows, rows.getData(), null == next ? null : new ScyllaPaging(1, next).encode());
    }

    static Rows page(final Rows like, final Queue<List<ByteBuffer>> data, final ByteBuffer state)
    {
        final RowsMetadata metadata = like.getMetadata();
        return new DefaultRows(metadata.columnSpecs.isEmpty() ?
            new RowsMetadata(metadata.columnCount, state, null, null) :
            new RowsMetadata(metadata.columnSpecs, state, null, null), data);
    }
}
