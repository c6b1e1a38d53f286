/**
 * The settlement bridge's process. It journals the cluster's event stream, and writes it to Kafka and a CQL store
 * exactly once in effect.
 * <pre>
 *   EventSource ──► EventJournal ──┬──► KafkaSink   position: last record of engine.outputs
 *   (archives)      (a cache)      └──► CqlSink     position: settlement_progress
 * </pre>
 * Each sink keeps its position in the store that it writes, so no offset file can disagree with a store.
 * <p>
 * The packages depend on each other in one direction: source, journal, sink, then kafka and cql, and on top of those
 * operations, the tools and this package.
 */
package io.lockstep.settlement;
