/**
 * The shared projection of the event stream: an event dispatcher, reference data and open orders. The gateway and the
 * bridge use it. It is not a released API.
 */
package io.lockstep.projection;
