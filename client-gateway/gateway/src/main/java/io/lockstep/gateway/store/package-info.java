/** Queries the settlement bridge's CQL store for history that the read model has evicted. */
package io.lockstep.gateway.store;
