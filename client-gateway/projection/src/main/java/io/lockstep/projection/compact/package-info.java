/** The format of the CQL store's compact layout, which the bridge writes and the gateway reads. It does no I/O. */
package io.lockstep.projection.compact;
