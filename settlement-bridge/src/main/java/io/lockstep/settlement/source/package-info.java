/** Reads the cluster's event stream from the nodes' Aeron archives, for the bridge and its tools. */
package io.lockstep.settlement.source;
