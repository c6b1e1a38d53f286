/**
 * The deterministic core: commands in, events out. Start at {@link io.lockstep.core.ExchangeStateMachine}.
 * <p>
 * The build forbids clocks, randomness, floating point, I/O, codecs and logging in this package and its subpackages.
 */
package io.lockstep.core;
