/**
 * {@code chaos clients}: records every answer and stream message under faults, and checks them against the events.
 */
package io.lockstep.deploy.checker;
