/** The processes of an instance: their command lines, configuration, readiness probes and status pages. */
package io.lockstep.deploy.parts;
