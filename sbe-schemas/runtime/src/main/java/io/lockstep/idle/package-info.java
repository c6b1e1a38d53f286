/**
 * Idle strategies that block until there is work: a media driver's thread in {@code select}, and its clients' threads
 * in {@code park}. {@link io.lockstep.idle.WakeupGroup} ties them together. Not part of the client's API.
 */
package io.lockstep.idle;
