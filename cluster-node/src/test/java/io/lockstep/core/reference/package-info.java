/**
 * A second exchange, written from docs/trading and docs/api/rejects.md alone and for clarity alone: plain lists
 * and maps, no pools, no indexes. It must say the same as the core, event by event, for any stream of commands.
 */
package io.lockstep.core.reference;
