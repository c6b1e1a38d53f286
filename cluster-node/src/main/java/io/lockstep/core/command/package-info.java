/**
 * The inputs of {@link io.lockstep.core.ExchangeStateMachine}: decoded commands that are not validated yet. They are
 * mutable, so that the caller can reuse one object per command type and allocate nothing.
 */
package io.lockstep.core.command;
