/** Event decoding: flyweights over the SBE bytes, balance legs, and reference data. */
package io.lockstep.client.event;
