/** The read model's copy of the API keys, sealed as the cluster stores them. */
package io.lockstep.gateway.model.keys;
