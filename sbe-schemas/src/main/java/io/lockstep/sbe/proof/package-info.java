/** Proof of sender: the logon that agrees a session key, and the tag that each command then carries. */
package io.lockstep.sbe.proof;
