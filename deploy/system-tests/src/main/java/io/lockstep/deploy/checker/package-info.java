/**
 * {@code chaos clients}: records every response and stream message under faults, and checks this history against the
 * events.
 */
package io.lockstep.deploy.checker;
