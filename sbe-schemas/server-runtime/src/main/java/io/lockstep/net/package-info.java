/** A process's media driver, its UDP ports, its name lookups and its status server. Not part of the client's API. */
package io.lockstep.net;
