/**
 * Authenticates principals by challenge-response, and authorises their requests to the consensus module and the
 * archive.
 */
package io.lockstep.node.security;
