/** The launcher: runs a complete exchange on one machine. */
package io.lockstep.deploy;
