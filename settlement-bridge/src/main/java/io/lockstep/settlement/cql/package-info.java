/** The sink for a CQL store (ScyllaDB or Apache Cassandra). Its position is in {@code settlement_progress}. */
package io.lockstep.settlement.cql;
