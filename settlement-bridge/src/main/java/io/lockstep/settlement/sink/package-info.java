/**
 * The code that the Kafka and CQL sinks share: the {@link io.lockstep.settlement.sink.EventSink} interface, the thread
 * that feeds a sink from the journal, its position and status, and the bridge's configuration.
 */
package io.lockstep.settlement.sink;
