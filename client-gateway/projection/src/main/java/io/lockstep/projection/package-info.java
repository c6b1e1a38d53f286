/**
 * The one projection of the event stream: a dispatcher, reference data and open orders. The gateway and the bridge
 * share it. It is not a released API.
 */
package io.lockstep.projection;
