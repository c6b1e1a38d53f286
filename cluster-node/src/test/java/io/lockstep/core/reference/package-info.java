/**
 * The reference model: a second exchange, written only from docs/trading and docs/api/rejects.md, with plain lists and
 * maps. It must agree with the core, event by event, for any stream of commands.
 */
package io.lockstep.core.reference;
