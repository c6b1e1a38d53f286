package io.lockstep.projection.compact;

import java.util.List;

/** Reads stored rows by key. */
@FunctionalInterface
public interface RowSource
{
    /** Returns the rows whose keys start with one of the prefixes, in any order. Each includes a partition key. */
    List<CompactRow> read(List<CompactKey> prefixes);
}
