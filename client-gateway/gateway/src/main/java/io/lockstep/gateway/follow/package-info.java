/** Applies the event stream to the read model, and notifies its observers. */
package io.lockstep.gateway.follow;
