/**
 * The verifier. It reads every node's recorded events, Kafka and the CQL store, recomputes all balances from the
 * events' business fields, and compares all copies. It shares no mapping code with the sinks.
 * <p>
 * To bound memory, it processes the event stream in consecutive ranges.
 */
package io.lockstep.settlement.verify;
