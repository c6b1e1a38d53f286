/** The sink for Kafka. Its position is in the last record of {@code engine.outputs}. */
package io.lockstep.settlement.kafka;
