/** FIX sessions: the wire format, logon and the session rules. Applications in the subpackages serve the messages. */
package io.lockstep.gateway.fix;
