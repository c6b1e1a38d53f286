/** Brings API keys into the cluster: at the genesis, from a key file, or from an earlier release. */
package io.lockstep.gateway.cluster.keys;
