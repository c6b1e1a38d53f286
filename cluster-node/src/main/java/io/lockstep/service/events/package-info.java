/**
 * Encodes the events of the core, chains them, and records them.
 */
package io.lockstep.service.events;
