/** A clock for Aeron's timeouts that is immune to steps of the system clock. Not part of the client's API. */
package io.lockstep.clock;
