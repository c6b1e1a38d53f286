/** The UDP ports and the datagram length of a process's media driver. Not part of the client's API. */
package io.lockstep.net;
