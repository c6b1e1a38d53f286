package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.metadata.Metadata;
import com.datastax.oss.driver.api.core.metadata.TokenMap;
import com.datastax.oss.driver.api.core.metadata.token.Token;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;

/** Finds the nodes that store a row. A wrong answer only costs the store an extra network hop. Thread-safe. */
interface ReplicaLocator
{
    /** Returns a set that is equal for rows with the same replicas. */
    Set<?> replicasOf(Row row);

    /** Follows the driver's view of the ring, so it needs no notice of a node that joins or leaves. */
    static ReplicaLocator of(final CqlSession session, final String keyspace)
    {
        final CqlIdentifier name = CqlIdentifier.fromCql(keyspace);
        return (row) ->
        {
            final Metadata metadata = session.getMetadata();
            final TokenMap ring = metadata.getNodes().size() > 1 ? metadata.getTokenMap().orElse(null) : null;
            return null == ring ? Set.of() : ring.getReplicas(name, tokenOf(row, ring));
        };
    }

    static Token tokenOf(final Row row, final TokenMap ring)
    {
        final ByteBuffer[] key = new ByteBuffer[row.table().partitionKeyColumns()];
        Arrays.setAll(key, row::encode);
        return ring.newToken(key);
    }
}
