/** What the bridge, the gateway and the launcher share of their access to the CQL store. */
package io.lockstep.cql;
