/** Connects the launcher's commands to an instance's cluster over SBE. */
package io.lockstep.deploy.cluster;
