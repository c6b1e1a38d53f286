/** Asks running processes and stores for their state. */
package io.lockstep.deploy.parts.probe;
