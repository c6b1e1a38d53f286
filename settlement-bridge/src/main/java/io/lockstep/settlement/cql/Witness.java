package io.lockstep.settlement.cql;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The key of one row that a table must have, so that its absence reveals a dropped or truncated table. It is stored as
 * the id of a row of schema_version.
 *
 * @param key the primary key's columns, encoded.
 * @param eventSeq the row is stored once this event is.
 * @param retentionSeconds the table's retention when the row was chosen; 0 for none.
 */
record Witness(String table, List<ByteBuffer> key, long eventSeq, long retentionSeconds)
{
    /** Returns what the ids of a shard's witnesses begin with. No id has a dot, which marks an added column. */
    static String idPrefix(final KeyRange range)
    {
        return range.rowId("witness") + ": ";
    }

    static Witness parse(final KeyRange range, final String id)
    {
        final String[] words = id.substring(idPrefix(range).length()).split(" ", -1);
        return new Witness(words[0],
            Arrays.stream(words[3].split("-", -1)).map((hex) -> ByteBuffer.wrap(HexFormat.of().parseHex(hex))).toList(),
            Long.parseLong(words[1]), Long.parseLong(words[2]));
    }

    String id(final KeyRange range)
    {
        return idPrefix(range) + table + ' ' + eventSeq + ' ' + retentionSeconds + ' ' +
            key.stream().map(Witness::hex).collect(Collectors.joining("-"));
    }

    private static String hex(final ByteBuffer column)
    {
        final byte[] bytes = new byte[column.remaining()];
        column.duplicate().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
