/**
 * Checks a host and its paths to the nodes, at the start of a process and for {@code lockstep preflight}. Not part of
 * the client's API.
 */
package io.lockstep.preflight;
