/**
 * Allocation-free field encoding, shared by commands, events, replies and snapshots.
 */
package io.lockstep.service.codec;
