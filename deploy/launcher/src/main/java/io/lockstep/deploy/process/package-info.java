/** Starts, monitors and stops child processes. It knows nothing about the exchange. */
package io.lockstep.deploy.process;
