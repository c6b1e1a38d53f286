/**
 * The read model: an in-memory projection of the event stream, indexed for the gateway's queries. It does no I/O and
 * reads no clock.
 */
package io.lockstep.gateway.model;
